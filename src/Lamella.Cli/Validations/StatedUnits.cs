namespace Lamella.Cli;

/// <summary>
/// Reads cells such as <c>21 mm</c> for a variable whose study names no unit. They become numbers in the column's most frequent unit,
/// and are then compared with the study's like any others.
/// </summary>
internal static class StatedUnits
{
    public static SiteMap Translate(SiteMap map, Variable variable, DelimitedTable table, string column, PilotTerminal terminal)
    {
        if (variable.Unit.Length > 0 || FindUsual(table, column) is not { } unit)
            return map;

        var codes = map.Codes.GetValueOrDefault(variable.Name, []);
        var stated = table.DistinctCells(column).Where(cell => UnitCell.Split(cell) is not null).ToList();
        var plain = map with { Codes = map.Codes.Remove(variable.Name), Convert = map.Convert.Remove(variable.Name) };
        var reader = new CellReader(table, column, variable with { Unit = unit }, plain, holdsDates: false, isolatesPatients: false);
        foreach (var cell in stated.Where(cell => reader.Read(cell).Kind is CellKind.Plain or CellKind.Limit))
            codes = codes.SetItem(cell, reader.Read(cell).Value.ToString("G15"));

        terminal.Say($"'{variable.Name}' is read in {unit}, as its cells state. The study names no unit.");
        return map with { Codes = map.Codes.SetItem(variable.Name, codes) };
    }

    /// <returns>Null unless most numbers state a unit, because the bare ones could have another.</returns>
    private static string? FindUsual(DelimitedTable table, string column)
    {
        var cells = table.Rows.Select(row => table.Cell(row, column)).ToList();
        var written = cells.Select(cell => UnitCell.Split(cell)?.Unit).OfType<string>();
        var units = written.Where(unit => UnitCell.KindOf(unit) is not null).ToList();
        if (units.Count <= cells.Count(CellAnswers.IsNumber))
            return null;
        return units.CountBy(unit => unit).MaxBy(same => same.Value).Key;
    }
}
