namespace Lamella.Cli;

/// <summary>Reads the column of a pilot's table with which its model is compared, such as a pathologist's score.</summary>
/// <remarks>Its rows are those that the study has selected for its patients, and its cells are read as a predictor's are.</remarks>
internal sealed class RivalReader
{
    private const string Remove = $"To compare with no column, write in its place: --rival {PilotInterview.None}";

    private readonly TaskSpec task;

    /// <summary>Reads each patient's value. One with several rows gets their mean; of several classes, the rows must agree.</summary>
    /// <param name="ofStudy">For a cohort, the study's own column, whose scale it must have.</param>
    /// <exception cref="LamellaException">The column is missing, or its cells have no order or another scale.</exception>
    public RivalReader(IReadOnlyList<(SiteSource Source, Cohort Cohort)> hospitals, TaskSpec task, RivalChoice choice,
        RivalColumn? ofStudy = null)
    {
        this.task = task;
        var tables = hospitals[0].Cohort.Tables!;
        var source = tables.TableWith(choice.Column)
            ?? throw new LamellaException(ErrorCodes.ColumnUnknown, $"The table has no column '{choice.Column}' to compare the model with.",
                $"Choose from: {string.Join(", ", tables.PatientTables.SelectMany(own => own.Columns).Distinct())}. {Remove}");
        var name = source.NameOf(choice.Column);
        var cells = hospitals.SelectMany(hospital => ListCells(hospital.Cohort, hospital.Source.Map, name)).ToList();
        var table = DraftTables.ColumnsOf(source);
        var column = TableCleaner.CleanColumn(table, new DraftColumn(name, [.. cells.Select(cell => cell.Text)]));
        if (task.OutcomeVariables.Contains(name, StringComparer.OrdinalIgnoreCase))
            throw Refuse(column, "is the outcome itself", "Name a score or a prediction.");

        // Only an id that several hospitals use needs its hospital.
        var hospitalsOfId = hospitals.SelectMany(hospital => hospital.Cohort.Patients).CountBy(patient => patient.Id).ToDictionary();
        var keys = cells.Select(cell => hospitalsOfId[cell.Id] > 1 ? RivalColumn.KeyOf(cell.Site, cell.Id) : cell.Id);
        var known = ofStudy is null || task is MulticlassTask ? ReadCells(column) : ReadAs(ofStudy, column);
        var byPatient = keys.Zip(column.Cells)
            .Where(row => known.ContainsKey(row.Second))
            .GroupBy(row => row.First, row => known[row.Second])
            .Where(own => task is not MulticlassTask || own.Distinct().Count() == 1);
        var hasCodes = task is not MulticlassTask && known.Keys.Any(cell => double.IsNaN(NumberCell.Parse(cell, '.')));
        var codes = known.DistinctBy(cell => CodeNormaliser.KeyOf(cell.Key));
        Column = new RivalColumn(name, choice.IsLater, byPatient.ToImmutableSortedDictionary(own => own.Key, own => own.Average()))
        {
            Codes = hasCodes ? codes.ToImmutableSortedDictionary(cell => CodeNormaliser.KeyOf(cell.Key), cell => cell.Value) : null,
        };
        Notes = [.. ColumnNotes.Describe(table.Decisions, name).Select(line => $"Read in the rival {line}")];
    }

    public RivalColumn Column { get; }

    /// <summary>Gets lines about the cells that are not read as they are written.</summary>
    public IReadOnlyList<string> Notes { get; }

    private static IEnumerable<(SiteId Site, string Id, string Text)> ListCells(Cohort cohort, SiteMap map, string column)
    {
        var table = cohort.Tables!.TableWith(column);
        var unknown = map.MissingIn.GetValueOrDefault(column, []);
        foreach (var patient in table is null ? [] : cohort.Patients)
        {
            foreach (var cell in cohort.Tables.ListCells(table!, column, patient.Id))
                yield return (cohort.Site, patient.Id, unknown.Contains(cell) ? "" : ComposedText.Of(cell));
        }
    }

    private static LamellaException Refuse(DraftColumn column, string fault, string remedy) =>
        new(ErrorCodes.UsageWrong, $"The rival column '{column.Name}' {fault}.", $"{remedy} {Remove}");

    private static List<string> ListKnown(DraftColumn column) =>
        [.. column.Cells.Where(cell => cell.Length > 0).Except(DraftGuess.Missing(column)).Order(StringComparer.Ordinal)];

    /// <summary>The patients of all cohorts are compared with each other, so each needs the study's codes or its unit.</summary>
    private static Dictionary<string, double> ReadAs(RivalColumn study, DraftColumn column)
    {
        var values = ListKnown(column).ToDictionary(cell => cell,
            cell => study.Codes?.GetValueOrDefault(CodeNormaliser.KeyOf(cell), double.NaN) ?? NumberCell.Parse(cell, '.'));
        if (values.Keys.FirstOrDefault(cell => double.IsNaN(values[cell])) is { } foreign)
            throw Refuse(column, $"has '{foreign}', which the study's own column lacks", "Write it as the study's table does.");
        if (study.Codes is null && values.Count > 1 && HaveOtherScales(values.Values, study.Values.Values))
            throw Refuse(column, "seems to have another scale than the study's own column", "Convert it in the cohort's table.");
        return values;
    }

    private static bool HaveOtherScales(IEnumerable<double> cohort, IEnumerable<double> study)
    {
        if (cohort.Min() > study.Max() || cohort.Max() < study.Min())
            return true;

        // Shares and percentages overlap near 0, but their ranges differ a hundredfold.
        const double MaxFactor = 10;
        var cohortRange = cohort.Max() - cohort.Min();
        var studyRange = study.Max() - study.Min();
        return cohortRange >= MaxFactor * studyRange || studyRange >= MaxFactor * cohortRange;
    }

    /// <returns>The value of each cell that is not missing.</returns>
    private Dictionary<string, double> ReadCells(DraftColumn column)
    {
        var cells = ListKnown(column);
        if (cells.Count < 2)
            throw Refuse(column, "has fewer than two values", "Name another column.");

        if (task is MulticlassTask several)
            return cells.ToDictionary(cell => cell, cell => (double)FindClass(several, column, cell));

        var numbers = cells.ToDictionary(cell => cell, cell => NumberCell.Parse(cell, '.'));
        if (numbers.Values.All(double.IsFinite))
            return numbers;

        // Two codes need no order, because the patients show the direction.
        if (cells.Count == 2)
            return cells.ToDictionary(cell => cell, cell => (double)cells.IndexOf(cell));

        // A cell like 1,026 must not pass for a step of a scale.
        var unreadable = cells.Find(cell => CodeOrder.FindPlace(cell) is null || NumberCell.IsAmbiguous(cell));
        if (unreadable is not null)
        {
            var example = cells.Find(cell => double.IsNaN(numbers[cell]) && CodeOrder.FindPlace(cell) is null) ?? unreadable;
            throw Refuse(column, $"has '{example}', which is no clear number and no step of a scale",
                "Write numbers, or steps such as low and high, and leave unknown cells empty.");
        }

        return cells.ToDictionary(cell => cell, cell => CodeOrder.FindPlace(cell)!.Value);
    }

    private static int FindClass(MulticlassTask task, DraftColumn column, string cell)
    {
        var place = task.Classes.Select(CodeNormaliser.KeyOf).ToList().IndexOf(CodeNormaliser.KeyOf(cell));
        if (place >= 0)
            return place;

        throw Refuse(column, $"has '{cell}', which is no class", $"It must name the predicted class: {string.Join(", ", task.Classes)}.");
    }
}

/// <summary>The column that a study is compared with.</summary>
/// <param name="IsLater">Whether it was named after a result on this outcome had been seen.</param>
internal sealed record RivalChoice(string Column, bool IsLater);
