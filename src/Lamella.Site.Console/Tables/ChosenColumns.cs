namespace Lamella.Site.Console;

/// <summary>Reads what the fields of <see cref="ColumnFields"/> have sent.</summary>
internal static class ChosenColumns
{
    /// <summary>The route at which a page gets these fields for another table.</summary>
    public const string Route = "/columns";

    /// <summary>The hidden field that says whose columns the lists have shown.</summary>
    public const string Listed = "listed";

    /// <summary>Gets the chosen columns. Where the lists were not those of the chosen table, its suggestions apply.</summary>
    /// <exception cref="LamellaException">The table is not in the data folder, or is unreadable.</exception>
    public static async Task<TableColumns> ReadAsync(Act act)
    {
        if (act.Find("table") is not { } table)
            return TableColumns.None;
        var columns = await act.Client.ListColumnsAsync(table, waits: true, CancellationToken.None);
        if (act[Listed] == table)
            return columns with { Patient = act.Find("patient"), Slide = act.Find("slide") };
        return columns with
        {
            Patient = columns.Names.FirstOrDefault(name => name == act["patient"], columns.Patient),
            Slide = columns.Names.FirstOrDefault(name => name == act["slide"], columns.Slide),
        };
    }
}
