namespace Lamella.Pathology;

/// <summary>Finds the words in slides' names that suggest another stain than the study's, unless a table states the stain.</summary>
/// <remarks>A word counts only where it tells slides apart. If every name has HER2, that may as well be the name of a trial.</remarks>
internal static class NamedStains
{
    /// <param name="stain">The protocol's stain.</param>
    public static List<string> ListOthers(List<SlideName> slides, string? stain)
    {
        var names = slides.FindAll(name => !name.Slide.HasStatedStain);
        var isNamed = Stains.Selects(stain) && slides.Exists(name => name.Has(stain!));
        var own = isNamed ? stain! : FindUsual(names);
        var wanted = slides.Where(name => name.Has(own)).ToHashSet();
        var words = new List<string>();
        foreach (var patient in names.GroupBy(name => name.Slide.Patient))
        {
            var stains = patient.SelectMany(name => name.ListStains());
            words.AddRange(stains.Where(word => isNamed || !patient.All(name => name.Has(word))));

            // Any word may be a stain if it stands where another slide of the patient names the study's.
            if (patient.Any(wanted.Contains))
                words.AddRange(patient.Where(name => name.ListStains().Count == 0).SelectMany(name => name.ListOwnWords()));
        }

        var harmless = wanted.SelectMany(name => name.ListOwnWords().Concat(name.ListStains()));
        return [.. words.Except(harmless, StringComparer.OrdinalIgnoreCase)];
    }

    /// <summary>Finds the stain to keep if no name states the study's: the routine one, or else the most frequent.</summary>
    private static string FindUsual(List<SlideName> names)
    {
        var counts = names.SelectMany(name => name.ListStains()).CountBy(stain => stain).ToList();
        var hasRoutine = names.Exists(name => name.ListStains() is [] or [.., Stains.Routine]);
        return hasRoutine || counts.Count == 0 ? Stains.Routine : counts.MaxBy(count => count.Value).Key;
    }
}
