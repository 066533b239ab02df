using Spectre.Console;

namespace Lamella.Cli;

/// <summary>Prints verdicts on slides.</summary>
internal static class SlideVerdictWriter
{
    /// <summary>Prints a line for a slide, with the codes of its findings.</summary>
    public static void WriteSlide(string file, SlideVerdict verdict, IEnumerable<Finding> findings, string facts = "")
    {
        var colour = verdict switch { SlideVerdict.Ok => "green", SlideVerdict.Warning => "yellow", _ => "red" };
        AnsiConsole.Markup($"[{colour}]{SlideReport.Words(verdict),-20}[/]");
        var codes = string.Join(", ", findings.Select(f => f.UsedFile is { } used ? $"{f.Code} of {Printable(used)}" : f.Code));
        Console.WriteLine($"{Printable(file)}{(facts.Length > 0 ? $"  ({facts})" : "")}{(codes.Length > 0 ? $"  {codes}" : "")}");
    }

    /// <summary>Prints each kind of finding once, worst first, with the number of slides and the words for one of them.</summary>
    public static void WriteFindings(TextWriter output, IEnumerable<(string File, IReadOnlyList<Finding> Findings)> slides)
    {
        var kinds = slides.SelectMany(slide => slide.Findings, (slide, finding) => (slide.File, Finding: finding))
            .GroupBy(found => (found.Finding.Code, found.Finding.Verdict)).OrderByDescending(kind => kind.Key.Verdict);
        foreach (var kind in kinds)
        {
            var (file, finding) = kind.First();
            var count = kind.Count();
            output.WriteLine($"{finding.Code}: {(count > 1 ? $"{count:N0} slides, for example " : "")}{Printable(file)}. {finding.Words}");
        }
    }

    /// <summary>Prints how many patients of the table have slides; nothing without a table.</summary>
    /// <param name="patients">The patient of each usable slide; empty if unknown.</param>
    /// <param name="what">What they have.</param>
    public static void WritePatients(SlideOwners? owners, IEnumerable<string> patients, string what)
    {
        if (owners is null)
            return;
        var from = owners.SlideColumn is { } column ? $"column '{column}'" : "ids in file names";
        Console.WriteLine($"{patients.Where(patient => patient.Length > 0).Distinct().Count():N0} of {owners.Patients:N0} patients in the "
            + $"table have {what} (patients from column '{owners.PatientColumn}', slides from {from}).");
    }

    public static void WriteSkipped(int otherFiles, IReadOnlyList<string> unreadableFolders, IReadOnlyList<string> unusedOverrides,
        IReadOnlyList<string> unusedRegions)
    {
        if (unusedRegions.Count > 0)
            Console.WriteLine($"Region files without a matching slide: {string.Join(", ", unusedRegions.Select(Printable))}.");
        if (unusedOverrides.Count > 0)
            Console.WriteLine($"Slides in --overrides that are not in the folder: {string.Join(", ", unusedOverrides)}. Check the names.");
        if (otherFiles > 0)
            Console.WriteLine($"Skipped {Readable.Counted(otherFiles, "other file")}, such as documents, thumbnails or files in a bin.");
        foreach (var folder in unreadableFolders)
            Console.WriteLine($"Skipped the folder {folder}: this user has no permission to read it.");
    }

    /// <summary>Formats the number of tiles used, and the number found if it is larger.</summary>
    public static string Tiles(long taken, long found) =>
        found > taken ? $"{taken:N0} of {Readable.Counted(found, "tile")}" : Readable.Counted(taken, "tile");

    /// <summary>Replaces control characters, which could control the terminal.</summary>
    private static string Printable(string name) => string.Concat(name.Select(c => char.IsControl(c) ? '?' : c));
}
