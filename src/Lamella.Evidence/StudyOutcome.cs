using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>The output of a finished study.</summary>
/// <param name="Folder">The output folder.</param>
/// <param name="Results">The results, as in results.json.</param>
public sealed record StudyOutcome(string Folder, StudyResults Results)
{
    /// <summary>Gets what the study found: the figures, answers and warnings of its report, as in findings.json.</summary>
    /// <remarks>A study on one computer has its exact figures here, as in members-findings.json.</remarks>
    /// <exception cref="LamellaException">The folder is of 0.3.0 or earlier, and has no findings; or they are damaged.</exception>
    [JsonIgnore]
    public ReportFindings Findings => Written ?? ReadFindings();

    /// <summary>Gets the path of results.json.</summary>
    public string ResultsFile => Path.Combine(Folder, Lamella.Evidence.ResultsFile.ResultsName);

    /// <summary>Gets the path of report.html.</summary>
    public string ReportFile => Path.Combine(Folder, ReportWriter.FileName);

    /// <summary>Gets the findings of a study that has just been written; null for one that was read from its folder.</summary>
    internal ReportFindings? Written { get; init; }

    private ReportFindings ReadFindings()
    {
        var shown = Evidence.ResultsFile.Read<ReportFindings>(Path.Combine(Folder, ReportFindings.FileName));
        return ReportFindings.ReadOwn(Folder, shown);
    }

    /// <summary>Leaves out the findings, which an old folder cannot give.</summary>
    private bool PrintMembers(StringBuilder builder)
    {
        builder.Append($"Folder = {Folder}, Results = {Results}, ResultsFile = {ResultsFile}, ReportFile = {ReportFile}");
        return true;
    }
}
