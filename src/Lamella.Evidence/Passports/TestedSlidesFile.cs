namespace Lamella.Evidence;

/// <summary>Keeps a validation's <see cref="TestedSlides"/> beside its passport, and with the cohort in a pilot's results.</summary>
internal static class TestedSlidesFile
{
    public static void Write(string folder, TestedSlides slides) =>
        JsonFile.Replace(Path.Combine(folder, TestedSlides.FileName), slides, JsonSerializerOptions.Web);

    /// <summary>Reads those of the cohorts that have tested a passport's model.</summary>
    /// <exception cref="LamellaException">A file is damaged.</exception>
    public static List<TestedSlides> ReadAll(string passport)
    {
        var results = Path.GetFullPath(Path.Combine(passport, ".."));
        var folders = CohortPredictions.List(results).Select(cohort => CohortPredictions.FolderOf(results, cohort)).Append(results);
        var found = folders.Select(folder => JsonFile.Read<TestedSlides>(
            Path.Combine(folder, TestedSlides.FileName), JsonSerializerOptions.Web, "Delete the file, and repeat the validation."));
        return [.. found.OfType<TestedSlides>().Where(slides => slides.Model == AdjustmentFile.Identify(passport))];
    }
}
