namespace Lamella.Cli;

/// <summary>Reads the numbers of a new table as a draft does, and keeps the study's conversion only if they need it.</summary>
internal sealed class NumberMatcher(TaskSpec task, List<DelimitedTable> tables, MatchAnswers answers, PilotTerminal terminal)
{
    /// <summary>With more unreadable rows than this share, a column of numbers is probably the wrong one.</summary>
    private const double MaxOddShare = 0.2;

    /// <inheritdoc cref="CohortMatcher.IsOfStudyTable"/>
    public bool IsOfStudyTable { get; init; }

    /// <summary>Gets the map of the model's study.</summary>
    public required SiteMap Study { get; init; }

    /// <exception cref="LamellaException">An answer is no number, or the column has too few numbers.</exception>
    public SiteMap Match(SiteMap map, Variable variable)
    {
        var source = VariableReader.SourceOf(map, variable.Name);
        if (!IsOfStudyTable)
            map = CellAnswers.ForgetNumbers(map, variable.Name);

        var own = new CellAnswers(variable, codes: [], answers, terminal);
        if (source.From.Length > 0 || tables.Find(one => source.To.All(one.Has)) is not { } table)
            return own.Apply(map, "0", own.Find("0"));

        foreach (var column in source.To)
            map = StatedUnits.Translate(map, variable, table, column, terminal);

        var unconverted = map with { Convert = map.Convert.Remove(variable.Name) };
        CellReader Open(string column) => new(table, column, variable, unconverted, holdsDates: false, isolatesPatients: false);
        var readers = source.To.Select(Open).ToList();
        var rows = table.Rows.Select(row => readers.ConvertAll(reader => reader.Read(table.Cell(row, reader.Column)).Value)).ToList();
        var values = rows.ConvertAll(row => row.FirstOrDefault(double.IsFinite, double.NaN));
        var placeholders = Placeholders.Find(variable.Name, values);
        if (Placeholders.IsZeroImpossible(variable))
            placeholders.Add(0);
        if (variable.Name == (task as SurvivalTask)?.Time)
            placeholders = Placeholders.DoZerosHideTimes(rows) ? [0] : [];

        foreach (var reader in readers)
        {
            RequireNumbers(variable, reader, own);
            foreach (var cell in table.DistinctCells(reader.Column))
                map = own.Apply(map, cell, own.Find(cell) ?? Suggest(reader.Read(cell), placeholders));
        }

        values.RemoveAll(value => double.IsNaN(value) || placeholders.Contains(value));
        return IsOfStudyTable ? map : JudgeConversion(map, variable, values);
    }

    /// <returns>Null for a cell that is read as it is.</returns>
    private static string? Suggest((CellKind Kind, double Value) cell, List<double> placeholders)
    {
        if (cell.Kind == CellKind.Invalid || placeholders.Contains(cell.Value))
            return PilotInterview.None;
        return cell.Kind == CellKind.Fraction ? (100 * cell.Value).ToString("G15") : null;
    }

    private void RequireNumbers(Variable variable, CellReader reader, CellAnswers own)
    {
        var cells = reader.Table.Rows.Select(row => reader.Table.Cell(row, reader.Column));
        var odd = cells.Where(cell => reader.Read(cell).Kind == CellKind.Invalid && own.Find(cell) is null).ToList();
        if (odd.Count <= MaxOddShare * reader.Table.Rows.Count)
            return;

        throw answers.Refuse(variable.Name, $"Column '{reader.Column}' should have numbers, but has cells such as '{odd[0]}'.",
            $"Correct the table, or name another column: --match {ShellWord.Quote($"{variable.Name}=COLUMN")}");
    }

    /// <summary>Keeps the conversion of the study's own table if it brings these values nearer to the typical one.</summary>
    private SiteMap JudgeConversion(SiteMap map, Variable variable, List<double> values)
    {
        if (!map.Convert.TryGetValue(variable.Name, out var conversion) || conversion != Study.Convert.GetValueOrDefault(variable.Name))
            return map;

        var median = values.Order().ElementAtOrDefault(values.Count / 2);
        if (variable.Typical is not { } typical || !(Distance(conversion.Apply(median), typical) < Distance(median, typical)))
            return map with { Convert = map.Convert.Remove(variable.Name) };

        terminal.Say($"'{variable.Name}' fits the study only with the conversion of its own table: {conversion.ToYaml()}");
        return map;
    }

    /// <summary>Units differ by a factor, so numbers of one sign are compared by their ratio.</summary>
    private static double Distance(double value, double typical) =>
        value * typical > 0 ? Math.Abs(Math.Log(value / typical)) : double.MaxValue;
}
