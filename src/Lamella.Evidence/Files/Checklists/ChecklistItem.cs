namespace Lamella.Evidence;

/// <summary>An item of a journal's checklist. It is met if the authors have nothing to add.</summary>
/// <param name="Place">Where the results answer it; empty if they do not.</param>
/// <param name="Authors">What the authors must write.</param>
internal sealed record ChecklistItem(string Item, string Asks, string Place, string Authors = "")
{
    /// <summary>Writes a checklist as a table in Markdown.</summary>
    public static string Format(string name, string source, StudyProtocol protocol, IEnumerable<ChecklistItem> items)
    {
        var rows = items.Select(item =>
            $"| {item.Item} | {item.Asks} | {MarkdownText.Escape(item.Place)} | {MarkdownText.Escape(item.Authors)} |\n");
        var title = MarkdownText.Escape(protocol.Title);
        return $"# {name} checklist: {title}\n\nItems after {source}, in short words. \"Report\" is report.html; its "
            + "sections are in quotes.\n\n| item | asks for | answered in | to be written by the authors |\n|---|---|---|---|\n"
            + string.Concat(rows);
    }

    /// <summary>Adds a place if the results have something, and else leaves that to the authors.</summary>
    public ChecklistItem Cite(bool isPresent, string place, string otherwise = "") =>
        isPresent ? this with { Place = Join(Place, place) } : LeaveOpen(otherwise);

    /// <summary>Adds a task for the authors, unless it is empty.</summary>
    public ChecklistItem LeaveOpen(string task) => this with { Authors = Join(Authors, task) };

    private static string Join(string first, string second) =>
        first.Length > 0 && second.Length > 0 ? $"{first}; {second}" : first + second;
}
