namespace Lamella.Evidence;

/// <summary>Shows the warnings in full, directly after the summary that names them.</summary>
internal static class WarningsSection
{
    public const string Id = "warnings";

    /// <summary>Lists the warnings about the results. Those about their origin are below the title.</summary>
    public static List<ReportWarning> List(ReportView view) =>
        [.. view.Findings.Warnings.Where(warning => warning.Kind != WarningKind.Origin)];

    public static XElement? Build(ReportView view)
    {
        var warnings = List(view);
        return warnings.Count == 0 ? null : Section(Id, "Warnings", warnings.Select(BuildNotice));
    }

    public static XElement BuildNotice(ReportWarning warning)
    {
        var title = warning.Title.Length == 0 ? null : El("b", $"{warning.Title} ");
        return El("p", Class("notice"), title, warning.Text);
    }
}
