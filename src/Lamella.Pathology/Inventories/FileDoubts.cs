namespace Lamella.Pathology;

/// <summary>Words what the matching of files could not decide, or did not find.</summary>
internal static class FileDoubts
{
    private const int MaxShown = 10;

    /// <summary>Asks about the files that two patients could own. It stops nothing if a store has given all of them to one.</summary>
    public static IEnumerable<InventoryDoubt> ListRivalries(IEnumerable<FoundFile> files)
    {
        var disputed = files.Where(file => !file.Rivals.IsEmpty).DistinctBy(file => file.Path).ToList();
        if (disputed.Count == 0)
            yield break;

        var shown = disputed.Take(MaxShown).ToList();
        var list = string.Join("; ", shown.Select(file => $"{file.Path} ({string.Join(" or ", file.Rivals)}{DescribeKept(file)})"));
        var rest = disputed.Count > MaxShown ? $", and {disputed.Count - MaxShown:N0} more" : "";
        var options = shown.Select(file => WriteOption($"{file.Path}={Propose(file)}"));
        var pairs = shown.Select(file => $"{DataDoubt.Quote(file.Path)}: {DataDoubt.Quote(Propose(file))}");
        const string Advice = $"Write the patient's id in place of {SlidePatients.Nobody}, which leaves a file out.";
        var words = $"Two patients could own {Readable.Counted(disputed.Count, "file")}: {list}{rest}.";
        yield return new InventoryDoubt(words, IsStop: disputed.Exists(file => file.Patient.Length == 0))
        {
            ByOption = $"{Advice} Add: {string.Join(' ', options)}",
            ByMap = $"{Advice} Add to the site's map: owners: {{{string.Join(", ", pairs)}}}",
        };

        // A word of its own that starts with @ would name a file of further options.
        static string WriteOption(string owner) => $"--owner{(owner.StartsWith('@') ? '=' : ' ')}{ShellWord.Quote(owner)}";

        static string DescribeKept(FoundFile file) => file.Patient.Length > 0 ? $"; the store has it for {file.Patient}" : "";

        // A remedy that is pasted without reading must not give a patient a stranger's slide.
        static string Propose(FoundFile file) => file.Patient.Length > 0 ? file.Patient : SlidePatients.Nobody;
    }

    /// <summary>Warns of slides that a table names and the folder lacks, although their patients have others.</summary>
    public static IEnumerable<InventoryDoubt> ListMissing(SlidePatients links, IReadOnlyList<FoundFile> files)
    {
        var missing = MissingSlide.List(links, files);
        if (missing is not [var first, ..])
            yield break;

        var words = $"Column '{links.SlideColumn}' names {Readable.Counted(missing.Count, "slide")} without a usable file, first in line "
            + $"{first.Line}. The patients' other slides are used.";
        yield return new InventoryDoubt(words, IsStop: false);
    }
}
