using System.Text.RegularExpressions;

namespace Lamella.Pathology;

/// <summary>Finds different kinds of slide by their names, if these are barcodes of TCGA, such as TCGA-AB-1234-11A-01-TS1.</summary>
internal static partial class TcgaBarcodes
{
    /// <summary>Warns of a mixture. The warnings reach reports, so they name no slide.</summary>
    public static IEnumerable<string> ListWarnings(IEnumerable<StudySlide> used)
    {
        const string Remedy = "Unless that is intended, remove their rows from the table of slides.";
        var barcodes = used.Select(slide => Barcode().Match(slide.Name)).Where(match => match.Success).ToList();
        int Count(string kind) => barcodes.Count(match => match.Groups[kind].Success);

        if (Count("normal") > 0 && Count("tumour") > 0)
        {
            yield return $"Warning: by their TCGA barcodes, the study uses {Readable.Counted(Count("normal"), "slide")} of normal tissue "
                + $"(sample types 10 to 19) beside {Count("tumour"):N0} of tumours. {Remedy}";
        }

        if (Count("frozen") > 0 && Count("diagnostic") > 0)
        {
            yield return $"Warning: by their TCGA barcodes, the study uses {Readable.Counted(Count("frozen"), "frozen section")} "
                + $"(TS, MS or BS) beside {Readable.Counted(Count("diagnostic"), "diagnostic slide")}. {Remedy}";
        }
    }

    [GeneratedRegex(@"TCGA-\w{2}-\w{4}-((?<tumour>0)|(?<normal>1))[0-9][A-Z]?(-[0-9]{2}-((?<diagnostic>DX)|(?<frozen>[TMB]S)))?",
        RegexOptions.IgnoreCase)]
    private static partial Regex Barcode();
}
