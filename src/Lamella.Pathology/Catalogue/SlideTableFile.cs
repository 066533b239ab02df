namespace Lamella.Pathology;

/// <summary>
/// Writes the table that links slides (pseudonyms) to patients (the hospital's own ids), and describes them for a study's selection. It
/// contains only slides that studies can use, never leaves the hospital, and only its owner can read it.
/// </summary>
internal static class SlideTableFile
{
    public const string NameColumn = "name", GlassColumn = "glass";

    public static void Write(string path, IEnumerable<SlideRecord> slides)
    {
        var listed = slides.Where(slide => slide.IsForStudies).DistinctBy(slide => slide.Slide)
            .OrderBy(slide => slide.Slide, StringComparer.Ordinal).ToList();
        var scans = new RescanCheck(listed);
        var text = new StringBuilder($"slide,patient,{NameColumn},{Stains.Column},specimen,{GlassColumn}\n");
        foreach (var slide in listed)
        {
            var specimen = slide.Description?.Specimen ?? "";
            string[] cells = [slide.Slide, slide.Patient, NameOf(slide), SlideStain.Of(slide), specimen, scans.BarcodeOf(slide)];
            text.AppendJoin(',', cells.Select(CsvCell.Write)).Append('\n');
        }

        DurableFile.ReplacePrivate(path, stream => stream.Write(Encoding.UTF8.GetBytes(text.ToString())));
    }

    private static string NameOf(SlideRecord slide)
    {
        if (slide.Description is { Name.Length: > 0 } described)
            return described.Name;
        return ArchivedSlide.Parse(slide.File)?.Id ?? Path.GetFileName(slide.File);
    }
}
