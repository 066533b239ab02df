using static Lamella.Bench.UntidyWay;

namespace Lamella.Bench;

/// <summary>Arranges the rows of a made-up table, with what people write above, between and below them.</summary>
internal sealed class UntidyRows(UntidyPlan plan, UntidyHeader header, UntidyCells cells)
{
    private const int FirstCaseNumber = 930_001, RepeatedRowCount = 3, EmptyRowCount = 4;

    private readonly UntidyChance chance = new(plan.Seed, "rows");
    private readonly SlideCells slideCells = new(plan);

    public List<SavedRow> Arrange(List<TruePatient> patients)
    {
        var listed = patients.FindAll(patient => patient.Loss != FilesInNoRow);
        var rows = ListData(listed).ConvertAll(row => ToRow(row.Cells, row.Owner) with { IsSpare = row.IsSpare });
        if (plan.Has(RepeatedHeader))
            rows.Insert(rows.Count / 2, WriteNames());
        for (var i = 0; plan.Has(EmptyRows) && i < EmptyRowCount; i++)
            rows.Insert(chance.Between(1, rows.Count), chance.Pick(new SavedRow([""]), new SavedRow(["  "]), ToRow([])));

        return [.. ListAbove(), .. rows, .. ListBelow(listed)];
    }

    private List<DataRow> ListData(List<TruePatient> patients)
    {
        var rows = patients.SelectMany(ListOwn).ToList();
        foreach (var (index, row) in rows.Index())
            row.Cells[TableField.CaseNumber] = $"{FirstCaseNumber + index}";
        if (plan.Has(RepeatedRows))
            rows.AddRange(chance.Shuffle(rows).Take(RepeatedRowCount).Select(row => row with { Cells = row.Cells.ToDictionary() }));
        if (plan.Has(RowOrder))
            rows = chance.Shuffle(rows);
        foreach (var (index, row) in rows.Index())
            row.Cells[TableField.RowNumber] = $"{index + 1}";
        return rows;
    }

    private List<DataRow> ListOwn(TruePatient patient)
    {
        var shared = cells.Write(patient);
        List<string> files = [.. patient.Files];
        if (patient.FurtherFile is { } further)
            files.Add(further);
        if (!plan.HasRowForEachSlide)
        {
            shared[TableField.SlideFile] = slideCells.WriteFiles(files);
            return [new DataRow(shared, patient, IsSpare: false)];
        }

        var rows = new List<DataRow>();
        foreach (var (index, file) in files.Index())
        {
            var own = shared.ToDictionary();
            var isFurther = file == patient.FurtherFile;
            slideCells.Describe(own, file, isFurther);
            if (plan.Has(IdsWithSuffixes) && patient.Loss != RowsWithoutId)
                own[TableField.PatientId] += patient.Slides[index].Suffix;
            rows.Add(new DataRow(own, patient, isFurther));
        }

        return rows;
    }

    private List<SavedRow> ListAbove()
    {
        var rows = new List<SavedRow>();
        if (plan.Has(CodeFence))
            rows.Add(new SavedRow(["```csv"]) { IsBare = true });
        if (plan.Has(TitleRows))
        {
            rows.Add(Pad("Patients of the pilot study"));
            if (chance.OneIn(2))
                rows.Add(Pad("Exported on", "2024-05-06"));
            rows.Add(Pad());
        }

        var grouped = header.Fields.Except(header.OnSecondSheet).ToList();
        if (plan.Has(GroupHeader))
            rows.Add(ToRow(new() { [grouped[0]] = "Clinical data", [grouped[^2]] = "Course" }));
        rows.Add(WriteNames());
        if (plan.Has(UnitsRow))
            rows.Add(ToRow(new() { [TableField.Age] = "years", [TableField.Size] = "mm" }));
        return rows;
    }

    private List<SavedRow> ListBelow(List<TruePatient> patients)
    {
        var rows = new List<SavedRow>();
        if (plan.Has(TotalRow))
        {
            var positives = $"{patients.Count(patient => patient.IsPositive)}";
            var total = new Dictionary<TableField, string> { [TableField.Response] = positives, [TableField.Status] = positives };
            total[TableField.PatientId] = chance.Pick("Total", "Summe", "TOTAL:");
            rows.Add(ToRow(total));
        }

        if (plan.Has(Footnote))
            rows.Add(Pad("* Sizes were measured on the fresh specimen"));
        if (plan.Has(CodeFence))
            rows.Add(new SavedRow(["```"]) { IsBare = true });
        return rows;
    }

    private SavedRow WriteNames() => ToRow(header.Fields.ToDictionary(field => field, header.NameOf));

    private SavedRow ToRow(Dictionary<TableField, string> row, TruePatient? owner = null) =>
        new(header.Fields.ConvertAll(field => Surround(row.GetValueOrDefault(field, ""))), owner);

    private string Surround(string cell) =>
        plan.Has(SpacesAroundCells) && chance.OneIn(5) ? chance.Pick($" {cell}", $"{cell} ", $"{cell}\u00a0") : cell;

    /// <summary>Makes a row of remarks. A spreadsheet fills it with empty cells, and an editor does not.</summary>
    private SavedRow Pad(params string[] texts)
    {
        var width = chance.OneIn(2) ? header.Fields.Count : 1;
        return new SavedRow([.. texts, .. Enumerable.Repeat("", Math.Max(0, width - texts.Length))]);
    }

    private sealed record DataRow(Dictionary<TableField, string> Cells, TruePatient Owner, bool IsSpare);
}
