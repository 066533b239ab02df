namespace Lamella.Protocols;

/// <summary>
/// Finds the columns that could predict, from their values among the included patients. Only a person knows when a column was recorded,
/// so its name counts for nothing.
/// </summary>
internal sealed class DraftCandidates(DraftPlan plan)
{
    private const int MaxExamples = 4;

    /// <summary>Gets the rows of each included patient who has an outcome.</summary>
    private List<int[]> Patients => field ??=
        [.. plan.Codes.Included.GroupBy(row => plan.Rows[row]).Select(rows => rows.ToArray())];

    /// <summary>Lists all columns but those of the outcome, in the order of the table.</summary>
    public List<ColumnOffer> List()
    {
        var columns = plan.Columns.Where(column => !plan.IsOutcome(column) && !IsPartOfTime(column)).ToList();
        var objections = columns.ToDictionary(column => column, column => FindObstacle(column) ?? FindWeakness(column));
        var readable = columns.FindAll(column => objections[column] is null);
        foreach (var (column, leak) in readable.Zip(FindLeaks(readable)))
            objections[column] = leak is { IsStop: true } ? leak.Reason : null;

        var offers = columns.ConvertAll(column => Describe(column) with { Objection = objections[column] });
        foreach (var (name, files) in plan.Partial)
            offers.Add(new ColumnOffer(name, "text", [], MissingShare: 1) { Objection = $"it is only in {files}" });
        return offers;
    }

    /// <summary>Finds the columns that an option names, in the order of the table.</summary>
    /// <exception cref="LamellaException">A column is missing, or has no single number or code for each patient.</exception>
    public List<DraftColumn> Find(IEnumerable<string> names, CommonColumns common, string option)
    {
        var chosen = new HashSet<DraftColumn>();
        foreach (var name in ColumnOption.ListNames(names, common.All))
        {
            if (name == "all" && CommonColumns.Find(plan.Tables[0], name) is null)
            {
                throw new LamellaException(ErrorCodes.UsageWrong, $"{option} has no 'all', because a later column gives away the outcome.",
                    ColumnOffer.DescribeCandidates(List()) ?? $"Leave out {option}.");
            }

            var column = common.Named(name)!;
            if (FindObstacle(column) is { } obstacle)
                throw Refuse(column, obstacle, option);
            chosen.Add(column);
        }

        return [.. common.All.Where(chosen.Contains)];
    }

    /// <summary>Checks that the rows of each patient agree on the outcome, where a criterion could choose among them.</summary>
    /// <remarks>Other contradictions are slips, whose lines the study's check names.</remarks>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.PatientContradicts"/>.</exception>
    public void RequireOneOutcome()
    {
        foreach (var column in plan.Columns.Where(plan.IsOutcome))
        {
            if (column.JoinDoubt is { } doubt)
                throw new LamellaException(ErrorCodes.PatientContradicts, $"Column '{column.Name}' is unclear: {doubt}.", "Add it there.");
            if (DescribeDifference(column) is { } difference && AdviseRows(column) is { } advice)
                throw new LamellaException(ErrorCodes.PatientContradicts, $"Column '{column.Name}' is unclear: {difference}.", advice);
        }
    }

    /// <summary>Says why a column is neither a number nor a code.</summary>
    private static string DescribeText(DraftColumn column)
    {
        if (DraftGuess.HoldsDates(column))
            return "it contains dates";
        if (column.Unit.Length > 0 && column.Cells.Select(UnitCell.Split).FirstOrDefault(cell => cell is not null) is var (_, other))
            return $"some cells are in {other}, which cannot be converted to {column.Unit}; write all in one unit";

        var spellings = DraftGuess.Spellings(column).Values;
        var words = spellings.Where(cell => double.IsNaN(NumberCell.Parse(cell, '.'))).ToList();
        if (words.Count > 0 && 2 * words.Count < spellings.Count)
            return $"it has numbers, but also cells such as {YamlText.Of(words[0])}; correct or empty these";

        return spellings.Count switch
        {
            0 => "no cell has a value",
            1 => "it is the same for all patients",
            _ => "it contains neither numbers nor a short list of codes",
        };
    }

    private static Variable ToVariable(DraftColumn column) => new()
    {
        Name = column.Name,
        Type = DraftGuess.TypeOf(column).Type == "code" ? VariableType.Code : VariableType.Number,
        KnownAt = KnownAt.Diagnosis,
    };

    private static bool Differs(DraftColumn column, IEnumerable<int> rows) => ListValues(column, rows).Skip(1).Any();

    private static IEnumerable<string> ListValues(DraftColumn column, IEnumerable<int> rows)
    {
        var cells = rows.Select(row => column.Cells[row]).Where(cell => cell.Length > 0);
        return cells.Except(DraftGuess.Missing(column)).DistinctBy(CodeNormaliser.KeyOf);
    }

    private LamellaException Refuse(DraftColumn column, string obstacle, string option)
    {
        var fault = $"Column '{column.Name}' cannot be used: {obstacle}.";
        if (obstacle != DescribeDifference(column))
            return new LamellaException(ErrorCodes.UsageWrong, fault, $"Remove it from {option}.");

        var advice = AdviseRows(column)
            ?? "Correct these rows. If they are of different people, name another column with --id, or the hospitals' with --site.";
        return new LamellaException(ErrorCodes.PatientContradicts, fault, $"{advice}\nOr remove the column from {option}.");
    }

    /// <summary>Finds why no study can read a column as a patient's value; null if it can.</summary>
    private string? FindObstacle(DraftColumn column)
    {
        if (plan.IsOutcome(column) || IsPartOfTime(column))
            return "it is the outcome";
        if (!plan.Columns.Contains(column))
            return "it names the patients or their hospitals";
        if (column == plan.Split)
            return "it assigns patients to the training set and the test set";
        if (column.JoinDoubt is { } doubt)
            return doubt;
        return DraftGuess.TypeOf(column).Type == "text" ? DescribeText(column) : DescribeDifference(column);
    }

    /// <summary>Finds why a column is not offered, although a person may still name it; null if there is no reason.</summary>
    private string? FindWeakness(DraftColumn column)
    {
        if (DraftGuess.IsOfBags(column.Name))
            return "it describes the bags";
        if (plan.Tables.Any(table => IdentifierGuess.IsIdentifier(CommonColumns.Named(table, column.Name)!)))
            return "it may identify patients, or only counts rows";

        // Models read single precision, so values that differ only beyond it are the same.
        var known = ReadValues(column).Where(double.IsFinite).Select(value => (float)value).ToList();
        if (known.Distinct().Count() < 2)
            return "it is the same for all patients";

        // A missing code can be a code of its own, but a missing number is filled in.
        if (DraftGuess.TypeOf(column).Type != "number")
            return null;
        return 2 * known.Count < Patients.Count ? "it is missing for most patients" : DoubtfulUnits.FindObjection(plan, column);
    }

    private bool IsPartOfTime(DraftColumn column)
    {
        return plan.Tables.Any(table => table.Decisions.Times.Values.Any(time => Reads(time, CommonColumns.OwnName(table, column))));

        static bool Reads(TimeColumns time, string name) => time.From == name || time.To.Contains(name);
    }

    /// <returns>Null if each patient has one value.</returns>
    private string? DescribeDifference(DraftColumn column)
    {
        var differing = Patients.FindAll(rows => rows.Length > 1 && Differs(column, rows));
        if (differing.Count == 0)
            return null;

        var example = plan.Rows[differing[0][0]].Patient;
        return $"it differs between the rows of {Readable.Counted(differing.Count, "patient")}, such as {example}";
    }

    /// <summary>Finds the criteria that leave one value of a column for each patient, and lose no patient; null for none.</summary>
    private string? AdviseRows(DraftColumn column)
    {
        var options = new List<string>();
        foreach (var other in plan.Columns.Where(other => other != column && !plan.IsOutcome(other)))
        {
            var codes = DraftGuess.TypeOf(other).Codes;
            var values = DraftGuess.ValuesOf(other, codes);
            foreach (var (place, code) in codes.Index())
            {
                // A criterion keeps the rows that meet it, and those that state nothing.
                bool IsKept(int row) => values[row] == place || double.IsNaN(values[row]);
                bool IsSettled(int[] rows) => rows.Any(row => values[row] == place) && !Differs(column, rows.Where(IsKept));
                if (Patients.TrueForAll(IsSettled))
                    options.Add($"--include {ShellWord.Quote($"{other.Name}={code}")}");
            }
        }

        if (options.Count == 0)
            return null;
        return $"If only some rows of a patient are meant, add one of these:\n  {string.Join("\n  ", options.Take(MaxExamples))}";
    }

    private ColumnOffer Describe(DraftColumn column)
    {
        var cells = Patients.ConvertAll(rows => ListValues(column, rows).FirstOrDefault());
        var known = cells.OfType<string>().ToList();
        var frequent = known.CountBy(cell => cell).OrderByDescending(cell => cell.Value).Select(cell => cell.Key);
        var missingShare = 1 - ((double)known.Count / Math.Max(1, cells.Count));
        return new ColumnOffer(column.Name, DraftGuess.TypeOf(column).Type, [.. frequent.Take(MaxExamples)], missingShare);
    }

    /// <summary>Reads each patient's number, or the index of her code; NaN if it is missing.</summary>
    private double[] ReadValues(DraftColumn column)
    {
        var values = DraftGuess.ValuesOf(column, column == plan.Time ? [] : DraftGuess.TypeOf(column).Codes);
        return [.. Patients.Select(rows => rows.Select(row => values[row]).FirstOrDefault(double.IsFinite, double.NaN))];
    }

    private OutcomeLeak?[] FindLeaks(List<DraftColumn> columns)
    {
        var outcome = plan.Outcome ?? plan.Event!;
        var outcomes = ReadValues(outcome);
        if (plan.Time is not null || (plan.Task.Spec is BinaryTask && !plan.Task.LacksPositive))
        {
            var isEvent = plan.Task.MarkEvents(outcome.Cells);
            outcomes = [.. Patients.Select(rows => isEvent[rows[0]] ? 1 : 0)];
        }

        var times = plan.Time is null ? new double[Patients.Count] : ReadValues(plan.Time);
        return OutcomeLeak.FindAll(plan.Task.Spec, columns.ConvertAll(column => (ToVariable(column), ReadValues(column))),
            Array.ConvertAll(outcomes, value => (float)value), Array.ConvertAll(times, time => (float)time));
    }
}
