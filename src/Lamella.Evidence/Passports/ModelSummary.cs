namespace Lamella.Evidence;

/// <summary>Tells people the result of applying a model.</summary>
internal static class ModelSummary
{
    internal const string SlidesUnchecked =
        "Not checked: whether these slides look like those of the study. The model has no statistics of its slides.";

    /// <param name="folder">The folder of the results.</param>
    public static void Write(ModelApplied applied, string folder, TextWriter output)
    {
        output.WriteLine($"Predicted {ReportFormat.Count(applied.Patients, "patient")}: {Path.Combine(folder, ModelJob.Predictions)}");
        if (applied.Unlike is null)
            output.WriteLine(SlidesUnchecked);
        WritePage(applied, folder, output);
        output.WriteLine(StudyLimits.Research);
    }

    /// <summary>Writes the cautions, and where the page is.</summary>
    public static void WritePage(ModelApplied applied, string folder, TextWriter output)
    {
        // They contain names from the model's passport, which must not control the terminal.
        foreach (var caution in applied.Cautions)
            output.WriteLine(string.Concat(caution.Where(c => !char.IsControl(c))));
        if (!applied.HasPage)
            return;

        if (DescribeFigures(folder) is { } figures)
            output.WriteLine(figures);
        output.WriteLine($"Page: {Path.Combine(folder, CasesJob.Page)}");
    }

    /// <summary>Says where the figures of a page of cases are; null if it has none.</summary>
    public static string? DescribeFigures(string folder) => File.Exists(Path.Combine(folder, CaseBookFiles.FigurePatients))
        ? $"Figures for a paper, which show patients' tissue: {Path.Combine(folder, FigureFiles.FolderName)}"
        : null;
}
