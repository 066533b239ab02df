namespace Lamella.Pathology;

/// <summary>Finds the slides whose names state another stain than the study's, unless the hospital's table states theirs.</summary>
/// <remarks>
/// A word states a stain only where it tells slides apart. If every name has HER2, that may as well be the name of a trial.
/// </remarks>
internal sealed class NamedStains
{
    private readonly List<SlideName> names;
    private readonly HashSet<SlideName> wanted;
    private readonly HashSet<string> withWanted;

    /// <summary>The words and stains in the names that state the study's stain.</summary>
    private readonly HashSet<string> harmless;

    private NamedStains(List<SlideName> names, string stain)
    {
        this.names = names;
        wanted = [.. names.Where(name => name.StatesStain(stain))];
        withWanted = [.. wanted.Select(name => name.Slide.Patient)];
        harmless = [.. wanted.SelectMany(name => name.ListOwnWords().Concat(name.ListStains()))];
    }

    /// <param name="stain">The protocol's stain.</param>
    public static IEnumerable<SlideName> ListOthers(List<SlideName> names, string? stain)
    {
        if (!Stains.Selects(stain))
            return [];

        var stains = new NamedStains(names, stain!);
        return stains.ListWellKnown().Union(stains.ListInPlaceOfWanted()).Where(name => !name.Slide.HasStatedStain);
    }

    /// <summary>Counts the patients whose slides are named for different stains.</summary>
    public static int CountMixed(List<SlideName> names)
    {
        var patients = names.Where(name => !name.Slide.HasStatedStain).GroupBy(name => name.Slide.Patient);
        return patients.Count(own => own.Select(Describe).Where(stains => stains.Length > 0).Distinct().Count() > 1);

        static string Describe(SlideName name) => name.StatesStain(Stains.Routine) ? Stains.Routine : string.Join(' ', name.ListStains());
    }

    private HashSet<SlideName> ListWellKnown()
    {
        var marked = names.Where(name => !wanted.Contains(name) && !name.ListStains().TrueForAll(harmless.Contains)).ToHashSet();
        var withUnmarked = names.Except(marked).Select(name => name.Slide.Patient).ToHashSet();
        var tellsSlidesApart = wanted.Count > 0 || marked.Any(name => withUnmarked.Contains(name.Slide.Patient));
        return tellsSlidesApart ? marked : [];
    }

    /// <summary>Lists the slides with a word that stands where another slide of the same patient names the study's stain.</summary>
    private IEnumerable<SlideName> ListInPlaceOfWanted()
    {
        var unnamed = names.FindAll(name => !wanted.Contains(name));
        var beside = unnamed.FindAll(name => withWanted.Contains(name.Slide.Patient));
        var words = beside.SelectMany(name => name.ListOwnWords()).Where(word => !harmless.Contains(word)).ToHashSet();

        // Where it is the habit to name the stain, the word means the same for a patient who lacks that slide.
        var isHabit = SlideColumns.IsUsualKind(withWanted.Count, names.DistinctBy(name => name.Slide.Patient).Count());
        return (isHabit ? unnamed : beside).Where(name => name.ListOwnWords().Any(words.Contains));
    }
}
