namespace Lamella.Coordinator.Console;

/// <summary>The results of an ended study.</summary>
/// <param name="Folder">The folder that <c>study fetch</c> would write.</param>
internal sealed record FetchedStudy(StudyView Study, string Folder, ReportAnswers Answers)
{
    /// <summary>Gets the markup of the report's summary.</summary>
    public required string Summary { get; init; }

    /// <summary>Gets the path of a model's passport (null: the primary one's) within the folder; null if it has none.</summary>
    public string? FindPassport(string? model)
    {
        var path = model is null ? StudyDownload.Passport : $"{StudyFiles.ByModelName}/{model}/{StudyDownload.Passport}";
        return (model is null || Study.Models.Contains(model)) && Directory.Exists(Path.Combine(Folder, path)) ? path : null;
    }
}
