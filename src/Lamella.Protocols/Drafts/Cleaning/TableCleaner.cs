namespace Lamella.Protocols;

/// <summary>Makes tables as people save them into the plain ones that a draft judges, and records each decision for the maps.</summary>
internal static class TableCleaner
{
    /// <exception cref="LamellaException"><see cref="ErrorCodes.ColumnUnknown"/>, <see cref="ErrorCodes.UsageWrong"/>.</exception>
    public static List<DraftTable> Clean(IReadOnlyList<DraftTable> tables, DraftOptions options)
    {
        var patients = DraftPlan.FindPatients(tables, options).ConvertAll(c => c.Name);
        var joined = tables.Select((table, i) => TableJoin.Apply(table, patients[i], options.Site)).ToList();
        var cleaned = Clean(joined, patients, options);
        return IncludedTypes.Narrow(joined, cleaned, patients, options) is { } narrowed ? Clean(narrowed, patients, options) : cleaned;
    }

    /// <summary>Reads one column as a predictor is read. The table's decisions then say how.</summary>
    public static DraftColumn CleanColumn(DraftTable table, DraftColumn column)
    {
        column = CodeSpellings.Merge([table with { Columns = [column] }], ids: [], new DraftOptions())[0].Columns[0];
        if (UnitColumns.FindUnit(column) is { } unit)
            column = UnitColumns.Convert(column, unit);
        column = PlainNumbers(column, ListCells(column), [.. table.Columns.Select(ListCells)], table);
        return Replace(table, column, FindOdd(column, isOutcome: false, keepsZeros: false));
    }

    private static List<DraftTable> Clean(List<DraftTable> joined, List<string> patients, DraftOptions options)
    {
        var plain = joined.ConvertAll(table => table with { Decisions = new() });
        void Change(DraftColumn common, Func<DraftTable, DraftColumn, DraftColumn> change) => plain = plain.ConvertAll(table =>
        {
            var own = CommonColumns.Named(table, common.Name)!;
            return table with { Columns = table.Columns.Replace(own, change(table, own)) };
        });

        plain = CodeSpellings.Merge(plain, patients, options);
        options = CodeSpellings.Respell(options, plain);

        var written = new CommonColumns(plain);
        foreach (var column in written.All.Where(c => !patients.Contains(c.Name) && c != written.Named(options.Site)))
        {
            if (UnitColumns.FindUnit(column) is { } unit)
                Change(column, (_, own) => UnitColumns.Convert(own, unit));
        }

        plain = SelectedCodes.Apply(plain, patients, options);
        plain = [.. plain.Select((table, i) => Clean(table, patients[i], options))];
        plain = MissingOutcomes.Clear(plain, patients, options);
        plain = plain.ConvertAll(table => SurvivalColumns.TranslateEvents(table, options));

        // A code that is rare at one hospital may be common at the others.
        var common = new CommonColumns(plain);
        var positive = options.Positive.SelectMany(text => text.Split(',').Append(text)).Select(CodeNormaliser.KeyOf).ToList();
        foreach (var column in common.All.Where(c => c.Codes is null && !patients.Contains(c.Name) && c != common.Named(options.Site)))
        {
            var isOutcome = column == common.Named(options.Outcome) || column == common.Named(options.Event)
                || (options.Outcome.Length == 0 && DraftGuess.Outcomes([column]).Any());
            var odd = FindOdd(column, isOutcome, keepsZeros: options.Confirmed.Contains(column.Name, StringComparer.OrdinalIgnoreCase));

            // A code that the author names is no slip, however rare it is.
            foreach (var cell in isOutcome ? odd.Keys.IntersectBy(positive, CodeNormaliser.KeyOf).ToList() : [])
                odd.Remove(cell);
            if (odd.Count > 0)
                Change(column, (table, own) => Replace(table, own, odd));
        }

        if (options.IsOutcomeNumber)
        {
            var outcome = new CommonColumns(plain).Named(options.Outcome) ?? throw new LamellaException(ErrorCodes.UsageWrong,
                "--as-number needs the column of the outcome.", "Name it with --outcome COLUMN.");
            Change(outcome, (table, own) => OrderedCodes.ToNumber(table, own, outcome));
        }

        plain = SelectedCodes.MergeRare(plain, patients, options);
        plain = DraftSelection.Apply(plain, patients, options);
        return [.. plain.Select((table, i) => VisitRows.Merge(table, patients[i], options.Site))
            .Select(table => SurvivalColumns.DropImpossibleTimes(SurvivalColumns.CalculateTimes(table, options), options))];
    }

    private static Dictionary<string, string> FindOdd(DraftColumn column, bool isOutcome, bool keepsZeros)
    {
        var odd = OddCells.Find(column, isOutcome);
        foreach (var value in keepsZeros ? [] : Placeholders.FindImpossible(column.Name, DraftGuess.ValuesOf(column, [])))
            odd[$"{value}"] = "";
        return odd;
    }

    private static List<string> ListCells(DraftColumn column) => [.. column.Cells.Where(cell => cell.Length > 0).Distinct()];

    private static DraftTable Clean(DraftTable table, string patient, DraftOptions options)
    {
        var (ids, site) = (table.Columns.First(c => c.Name == patient), CommonColumns.Named(table, options.Site));
        table.Decisions.Nameless = ids.Cells.Count(id => id.Length == 0);
        var cells = table.Columns.Select(ListCells).ToList();
        var columns = table.Columns.Select((c, i) => c == ids || c.Codes is not null ? c : c == site ? OneSpelling(c)
            : PlainNumbers(c, cells[i], cells, table))
            .Select(c => table.Decisions.Nameless == 0 ? c : c with { Cells = [.. c.Cells.Where((_, row) => ids.Cells[row].Length > 0)] });
        return table with { Columns = [.. columns] };
    }

    private static DraftColumn OneSpelling(DraftColumn column)
    {
        var usual = DraftGuess.Spellings(column);
        return Rewrite(column, cell => usual.GetValueOrDefault(CodeNormaliser.KeyOf(cell), cell));
    }

    /// <summary>Writes a column's numbers with a decimal point and nothing else, if most of its cells are numbers.</summary>
    private static DraftColumn PlainNumbers(DraftColumn column, List<string> cells, List<List<string>> all, DraftTable table)
    {
        var numbers = cells.FindAll(cell => !NumberCell.IsLimit(cell) && !double.IsNaN(NumberCell.Parse(cell, '.')));
        var counted = numbers.ToHashSet();
        var missing = DraftGuess.Missing(column);
        if (2 * column.Cells.Count(counted.Contains) <= column.Cells.Count(cell => cell.Length > 0 && !missing.Contains(cell)))
            return column;
        var mark = '.';

        // Programs that separate with semicolons usually write decimal commas.
        if (cells.Find(NumberCell.IsAmbiguous) is { } doubtful)
            table.Decisions.Marks[column.Name] =
                (mark = NumberCell.FindMark(cells, all, table.Separator == ';' ? ',' : null) ?? ',', doubtful);
        var plain = numbers.Where(cell => !DraftGuess.HasLeadingZero(cell))
            .ToDictionary(cell => cell, cell => NumberCell.Parse(cell, mark).ToString("R"));

        // Among a few codes, ">2" is one more.
        foreach (var limit in numbers.Count > DraftGuess.MaxNumericCodes ? cells.Where(NumberCell.IsLimit) : [])
            table.Decisions.Translate(column.Name, limit, plain[limit] = NumberCell.Parse(limit, mark).ToString("R"));
        foreach (var fraction in NumberCell.FindFractions(cells))
            table.Decisions.Translate(column.Name, fraction, plain[fraction] = (100 * NumberCell.Parse(fraction, mark)).ToString("G15"));
        table.Decisions.Spellings[column.Name] = plain.Where(p => p.Key != p.Value).ToLookup(p => p.Value, p => p.Key);
        return Rewrite(column, cell => plain.GetValueOrDefault(cell, cell));
    }

    /// <summary>Reads some cells as others, and records it.</summary>
    /// <param name="odd">Cells, and what they are read as; empty for missing.</param>
    public static DraftColumn Replace(DraftTable table, DraftColumn column, Dictionary<string, string> odd)
    {
        var spellings = table.Decisions.Spellings.GetValueOrDefault(column.Name);
        foreach (var cell in column.Cells.Where(odd.ContainsKey).Distinct())
        {
            if (odd[cell].Length > 0)
                table.Decisions.Translate(column.Name, cell, odd[cell]);
            else
                table.Decisions.ReadAsMissing(column.Name, [cell, .. spellings?[cell] ?? []]);
        }

        return Rewrite(column, cell => odd.GetValueOrDefault(cell, cell));
    }

    /// <summary>Changes each different cell once.</summary>
    public static DraftColumn Rewrite(DraftColumn column, Func<string, string> change)
    {
        var changed = column.Cells.Distinct().ToDictionary(cell => cell, change);
        return changed.All(c => c.Key == c.Value) ? column : column with { Cells = [.. column.Cells.Select(cell => changed[cell])] };
    }
}
