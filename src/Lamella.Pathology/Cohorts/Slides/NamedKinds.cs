using System.Text.RegularExpressions;

namespace Lamella.Pathology;

/// <summary>Leaves out the stains and specimens that names tell from the study's own, and stops where that is unclear.</summary>
internal static partial class NamedKinds
{
    /// <summary>Lists the slides to leave out, each with its mark.</summary>
    /// <param name="stain">The protocol's stain.</param>
    /// <param name="wanted">The kinds that the study is about.</param>
    public static Dictionary<StudySlide, StudySlide> ListUnwanted(IEnumerable<StudySlide> used, string? stain, List<SpecimenKind> wanted)
    {
        var names = used.Select(slide => new SlideName(slide)).ToList();
        var marks = new Dictionary<StudySlide, StudySlide>();
        LeaveOut(NamedStains.ListOthers(names, stain), SlideUse.OtherStain, $"another stain than {stain}, by the name");
        LeaveOut(ListNormalByLetter(names), SlideUse.NotSelected, $"{SpecimenKind.Normal.Name}, by the name");
        foreach (var kind in SpecimenKind.All)
        {
            var isWanted = wanted.Contains(kind);
            var others = names.Where(name => isWanted ? IsNeitherNamedNorChosen(name, kind) : name.States(kind)).ToHashSet();
            var patients = names.GroupBy(name => name.Slide.Patient).ToList();
            var withOwnKind = patients.Count(own => !own.All(others.Contains));
            if (patients.Exists(own => IsMixed(own, kind)) && SlideColumns.IsUsualKind(withOwnKind, patients.Count))
                LeaveOut(others, SlideUse.NotSelected, $"{(isWanted ? "other than " : "")}{kind.Name}, by the name");
        }

        return marks;

        void LeaveOut(IEnumerable<SlideName> unwanted, SlideUse use, string reason)
        {
            foreach (var name in unwanted)
                marks[name.Slide] = name.Slide.Mark(use, reason);
            names.RemoveAll(name => marks.ContainsKey(name.Slide));
        }
    }

    /// <summary>Lists the mixtures among the slides that remain. They name no slide.</summary>
    public static IEnumerable<InventoryDoubt> ListDoubts(IEnumerable<StudySlide> used)
    {
        const string ByColumn = "Add a column 'specimen' to the table, with a row for each slide, and choose";
        var names = used.Select(slide => new SlideName(slide)).ToList();
        var patients = names.GroupBy(name => name.Slide.Patient).ToList();
        var barcodes = names.FindAll(name => name.IsBarcode);
        foreach (var kind in SpecimenKind.All)
        {
            // TCGA has normal tissue and frozen sections beside most tumours, so there they are strays even in other patients.
            var hasStrays = (kind == SpecimenKind.Normal || kind == SpecimenKind.Frozen) && IsMixed(barcodes, kind);
            if (!hasStrays && !patients.Exists(own => IsMixed(own, kind)))
                continue;

            var count = names.Count(name => name.States(kind));
            yield return SlideMixtures.Stop($"By their names, {count:N0} of {names.Count:N0} slides are {kind.Name}.", kind.Name) with
            {
                ByOption = $"{ByColumn} with --include specimen=VALUE. Or move the unwanted files out of the folder.",
                ByMap = $"{ByColumn} under 'where' in the site's map. Or remove the unwanted slides.",
            };
        }

        var withStains = NamedStains.CountMixed(names);
        if (withStains == 0)
            yield break;

        var words = $"For {Readable.Counted(withStains, "patient")}, the slides' names state different stains.";
        yield return SlideMixtures.Stop(words, "several stains") with
        {
            ByOption = "Add a column 'stain' to the table, with a row for each slide, and choose with --include stain=VALUE. Or move the "
                + "unwanted files out of the folder.",
            ByMap = "Name one of them behind 'stain' in the protocol, or remove the unwanted slides.",
        };
    }

    private static bool IsNeitherNamedNorChosen(SlideName name, SpecimenKind kind) => !name.States(kind) && name.Slide.ChosenAs.Length == 0;

    private static bool IsMixed(IEnumerable<SlideName> names, SpecimenKind kind) => names.DistinctBy(name => name.States(kind)).Count() > 1;

    /// <summary>Lists the slides with an N, if the names tell only N from T. Among more letters, these two name blocks.</summary>
    private static List<SlideName> ListNormalByLetter(List<SlideName> names)
    {
        var normal = names.FindAll(name => LetterN().IsMatch(name.Words) && name.Slide.ChosenAs.Length == 0);
        var tumours = names.Except(normal).Where(name => LetterT().IsMatch(name.Words)).ToList();
        var withTumour = tumours.Select(name => name.Slide.Patient).ToHashSet();
        var isPaired = normal.Exists(name => withTumour.Contains(name.Slide.Patient));
        return isPaired && SlideColumns.IsUsualKind(normal.Count + tumours.Count, names.Count) ? normal : [];
    }

    [GeneratedRegex(@"\bn[0-9]?\b")]
    private static partial Regex LetterN();

    [GeneratedRegex(@"\bt[0-9]?\b")]
    private static partial Regex LetterT();
}
