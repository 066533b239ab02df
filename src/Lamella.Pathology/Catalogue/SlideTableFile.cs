using System.Text.RegularExpressions;

namespace Lamella.Pathology;

/// <summary>
/// Writes the table that links slides (pseudonyms) to patients (the hospital's own ids), and describes them for a study's selection. It
/// contains only slides that studies can use, never leaves the hospital, and only its owner can read it.
/// </summary>
internal static partial class SlideTableFile
{
    public const string NameColumn = "name", GlassColumn = "glass";

    private const string Header = $"slide,patient,{NameColumn},{Stains.Column},specimen,{GlassColumn}\n";

    public static void Write(string path, IEnumerable<SlideRecord> slides)
    {
        var listed = slides.Where(slide => slide.IsForStudies).DistinctBy(slide => slide.Slide)
            .OrderBy(slide => slide.Slide, StringComparer.Ordinal).ToList();
        var scans = new RescanCheck(listed);
        var text = new StringBuilder(Header);
        foreach (var slide in listed)
        {
            var specimen = slide.Description?.Specimen ?? "";
            string[] cells = [slide.Slide, slide.Patient, NameOf(slide), SlideStain.Of(slide), specimen, scans.BarcodeOf(slide)];
            text.AppendJoin(',', cells.Select(CsvCell.Write)).Append('\n');
        }

        DurableFile.ReplacePrivate(path, stream => stream.Write(Encoding.UTF8.GetBytes(text.ToString())));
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

    private static string NameOf(SlideRecord slide)
    {
        if (slide.Description is { Name.Length: > 0 } described)
            return described.Name;
        return ArchivedSlide.Parse(slide.File)?.Id ?? Path.GetFileName(slide.File);
    }
}
