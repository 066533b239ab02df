using System.Text.RegularExpressions;

namespace Lamella.Pathology;

/// <summary>
/// Writes the table that links slides (pseudonyms) to patients (the hospital's own ids), and describes them for a study's selection. It
/// offers only slides that studies can use, never leaves the hospital, and only its owner can read it.
/// </summary>
internal static partial class SlideTableFile
{
    public const string NameColumn = "name", GlassColumn = "glass", CodedColumn = "coded_as", OutlinedColumn = "outlined_by_hand";

    /// <summary>An excluded slide has its pseudonym here instead of in the first column, so that other readers skip it.</summary>
    public const string ExcludedColumn = "excluded_by_hand";

    /// <summary>Marks a slide that another patient has too. It stays listed for the studies that have begun with it.</summary>
    public const string TwoPatientsColumn = "of_two_patients";

    private const string Header = $"slide,patient,{NameColumn},{Stains.Column},specimen,{GlassColumn}";

    public static void Write(string path, IEnumerable<SlideRecord> slides, bool hasEarlierContract)
    {
        var listed = slides.Where(slide => slide.IsForStudies || IsExcluded(slide)).DistinctBy(slide => slide.Slide)
            .OrderBy(slide => slide.Slide, StringComparer.Ordinal).ToList();
        var corrected = listed.FindAll(slide => IsExcluded(slide) || slide.Measures.IsOutlined is true);

        // Approvals cover this file. An earlier release's store therefore gets the columns of corrections only when its rows change, or
        // a pathologist uploads outlines.
        var isUnchanged = File.Exists(path) && File.ReadAllText(path) == Format(listed, hasCorrections: false);
        var keepsColumns = isUnchanged && hasEarlierContract && corrected.TrueForAll(slide => slide.Measures.UploadedOutlines is null);
        var text = Format(listed, hasCorrections: corrected.Count > 0 && !keepsColumns);
        DurableFile.Replace(path, stream => stream.Write(Encoding.UTF8.GetBytes(text)));
    }

    /// <summary>Reads the text of such a table with only the columns of slide and patient; null for any other file.</summary>
    public static string? ReadLinks(string path)
    {
        if (Path.GetFileName(path) != SlideStoreFolder.SlidesName)
            return null;
        var text = File.ReadAllText(path);
        return text.StartsWith(Header, StringComparison.Ordinal) ? Row().Replace(text, "${link}\n") : null;
    }

    /// <summary>Matches a row. Cells in quotation marks may contain commas and line breaks.</summary>
    [GeneratedRegex("""\G(?<link>[^,\n]*,(?>"[^"]*"|[^",\n])*),(?>"[^"]*"|[^"\n])*\n""")]
    private static partial Regex Row();

    private static string Format(List<SlideRecord> listed, bool hasCorrections)
    {
        var scans = new RescanCheck(listed);
        var hasShared = listed.Exists(slide => slide.Has(FindingCodes.TwoPatients));

        // The column of codes is written only where name and barcode do not show that a slide is of another kind.
        var hasCodes = listed.Exists(slide => CodesOf(slide) is not ("" or SampleCodes.Tumour)
            && CodesOf(slide) != SampleCodes.Read(NameOf(slide), scans.BarcodeOf(slide)));
        var text = new StringBuilder(Header).Append(hasCodes ? $",{CodedColumn}" : "");
        text.Append(hasCorrections ? $",{ExcludedColumn},{OutlinedColumn}" : "");
        text.Append(hasShared ? $",{TwoPatientsColumn}\n" : "\n");
        foreach (var slide in listed)
        {
            var offered = IsExcluded(slide) ? "" : slide.Slide;
            var specimen = slide.Description?.Specimen ?? "";
            List<string> cells = [offered, slide.Patient, NameOf(slide), SlideStain.Of(slide), specimen, scans.BarcodeOf(slide)];
            if (hasCodes)
                cells.Add(CodesOf(slide));
            if (hasCorrections)
                cells.AddRange(IsExcluded(slide) ? slide.Slide : "", slide.Measures.IsOutlined is true ? "yes" : "");
            if (hasShared)
                cells.Add(slide.Has(FindingCodes.TwoPatients) ? "yes" : "");
            text.AppendJoin(',', cells.Select(CsvCell.Write)).Append('\n');
        }

        return text.ToString();
    }

    private static bool IsExcluded(SlideRecord slide) =>
        slide is { Width: > 0, Patient.Length: > 0 } && slide.Has(FindingCodes.ExcludedByHand);

    private static string CodesOf(SlideRecord slide) =>
        slide.Description is { CodedAs.Length: > 0 } described ? described.CodedAs : SampleCodes.Read(slide.File, NameOf(slide));

    private static string NameOf(SlideRecord slide)
    {
        if (slide.Description is { Name.Length: > 0 } described)
            return described.Name;
        return ArchivedSlide.Parse(slide.File)?.Id ?? Path.GetFileName(slide.File);
    }
}
