namespace Lamella.Pathology;

/// <summary>Finds the cells of a variable that would be read as something else than they mean.</summary>
internal sealed class CellDoubts(SiteMap map, JoinedTables joined, IReadOnlyList<CohortPatient> patients, Variable variable)
{
    private const int MaxShownLines = 5;

    /// <summary>Among fewer patients, most may lack a value by chance.</summary>
    private const int MinPatients = 10;

    /// <summary>Two tables may round a number differently.</summary>
    private const double Rounding = 0.01;

    private readonly string name = variable.Name;
    private readonly TimeColumns source = VariableReader.SourceOf(map, variable.Name);

    private string Column => source.To[0];

    /// <summary>Finds the patients to whom another table gives another value.</summary>
    public DataDoubt? FindDisagreement()
    {
        foreach (var column in source.To.Append(source.From))
        {
            if (column.Length == 0 || map.HasNoColumnFor(name) || joined.TableWith(column) is not { } first)
                continue;

            foreach (var other in joined.PatientTables.Where(table => table != first && table.Has(column)))
            {
                var differing = ListDiffering(Open(first, column), Open(other, column));
                if (differing.Count == 0)
                    continue;

                var lines = differing.Select(id => joined.RowsOf(first, id)[0].Line).Order().Take(MaxShownLines);
                var words = $"Two tables disagree on '{column}' for {Readable.Counted(differing.Count, "patient")}. "
                    + $"Compare the lines {string.Join(", ", lines)} of {NameOf(first)}, which is read, with {NameOf(other)}.";
                return new DataDoubt(name, words, Key: "", Change: "");
            }
        }

        return null;
    }

    /// <param name="values">Each patient's value; NaN if missing.</param>
    public DataDoubt? FindMisread(IReadOnlyList<double> values)
    {
        if (source is not { From: "", To.Length: 1 } || map.HasNoColumnFor(name) || joined.TableWith(Column) is not { } table)
            return null;

        var reader = Open(table, Column);
        var cells = patients.SelectMany(patient => joined.ListCells(table, Column, patient.Id)).Distinct().ToList();
        if (cells.Contains("-") && reader.Read("-").Kind == CellKind.Missing && !MissingValue.IsUsualMark("-", cells))
        {
            var words = $"In '{Column}', a dash probably means negative, but it is listed as missing. If so, remove it from that list.";
            return DataDoubt.OfCodes(name, words, [("-", "CODE")]);
        }

        if (variable.Type != VariableType.Number)
            return null;

        var fractions = cells.FindAll(cell => reader.Read(cell).Kind == CellKind.Fraction);
        if (fractions.Count > 0)
        {
            var percentages = fractions.ConvertAll(cell => (cell, (100 * reader.Read(cell).Value).ToString("G15")));
            return DataDoubt.OfCodes(name, $"In '{Column}', numbers up to 1 stand beside percentages. They may be fractions.", percentages);
        }

        var placeholders = Placeholders.Find(name, values);
        var unknown = cells.FindAll(cell => placeholders.Contains(reader.Read(cell).Value));
        if (unknown.Count == 0)
            return null;

        var listed = string.Join(" or ", unknown);
        return DataDoubt.OfUnknownCells(name, $"In '{Column}', {listed} seems to stand for an unknown value.", unknown);
    }

    /// <summary>Finds that most patients would get the most frequent code, or the lowest number, although nobody has measured it.</summary>
    /// <inheritdoc cref="FindMisread" path="/param"/>
    public DataDoubt? FindGaps(IReadOnlyList<double> values)
    {
        var known = values.Where(value => !double.IsNaN(value)).Order().ToList();
        if (values.Count < MinPatients || known.Count == 0 || 2 * known.Count >= values.Count)
            return null;
        if (variable.Type == VariableType.Number && known[known.Count / 2] > known[0])
            return null;

        var words = $"Most patients lack '{name}', and would all be given its most frequent value. The model can do without it.";
        return new DataDoubt(name, words, DataDoubt.Absent, Change: "");
    }

    private static string NameOf(DelimitedTable table) =>
        table.Sheet.Length > 0 ? $"sheet '{table.Sheet}'" : Path.GetFileName(table.Map.File);

    private CellReader Open(DelimitedTable table, string column) =>
        new(table, column, variable, map, holdsDates: source.From.Length > 0, joined.IsolatesPatients);

    private List<string> ListDiffering(CellReader first, CellReader other)
    {
        var pairs = new List<(string Id, double Value, string Cell)>();
        foreach (var id in patients.Select(patient => patient.Id))
        {
            var values = joined.ListCells(first.Table, first.Column, id).Select(cell => first.Read(cell).Value);
            var value = values.FirstOrDefault(double.IsFinite, double.NaN);
            if (double.IsFinite(value))
                pairs.AddRange(joined.ListCells(other.Table, other.Column, id).Select(cell => (id, value, cell)));
        }

        // The other table may spell the same codes in its own way. Each of its cells then stands for what most of its patients have.
        var unread = pairs.Where(pair => other.Read(pair.Cell).Kind == CellKind.Invalid).GroupBy(pair => pair.Cell, pair => pair.Value);
        var meant = unread.ToDictionary(same => same.Key, same => same.CountBy(value => value).MaxBy(count => count.Value).Key);
        if (meant.Values.Distinct().Count() < pairs.DistinctBy(pair => pair.Value).Count())
            meant.Clear();

        var compared = pairs.Select(pair => (pair.Id, pair.Value, Other: meant.GetValueOrDefault(pair.Cell, other.Read(pair.Cell).Value)));
        var byPatient = compared.Where(pair => double.IsFinite(pair.Other)).GroupBy(pair => pair.Id);
        return [.. byPatient.Where(own => !own.Any(pair => Agree(pair.Value, pair.Other))).Select(own => own.Key)];
    }

    private bool Agree(double one, double other)
    {
        var distance = Math.Abs(one - other);
        if (variable.Type == VariableType.Code || source.From.Length > 0)
            return distance == 0;

        var isRounded = distance < 1 && double.IsInteger(one) != double.IsInteger(other);
        return isRounded || distance <= Rounding * Math.Abs(one);
    }
}
