namespace Lamella.Protocols;

/// <summary>Makes a column a variable of a drafted dictionary, and writes its line.</summary>
internal static class DictionaryLine
{
    public static Variable ToVariable(DraftColumn column, DraftPlan plan)
    {
        var type = column == plan.Time || column == plan.Event ? "number" : DraftGuess.TypeOf(column).Type;

        // The scale of an outcome scales noise.
        var scale = type == "number" && column != plan.Event ? plan.ScaleOf(column) : null;
        return new Variable
        {
            Name = column.Name,
            Type = Enum.Parse<VariableType>(type, ignoreCase: true),
            Unit = type == "number" && column != plan.Event ? FindUnit(column, plan) : "",
            Meaning = FindMeaning(column, plan),
            Codes = type == "code" ? ListCodes(column, plan) : [],
            Typical = scale?.Typical,
            Spread = scale?.Spread,
            Missing = [.. DraftGuess.Missing(column)],
            KnownAt = plan.IsOutcome(column) ? KnownAt.Later : KnownAt.Diagnosis,
        };
    }

    public static string Of(DraftColumn column, DraftPlan plan)
    {
        var variable = ToVariable(column, plan);
        var remarks = new List<string>();
        if (plan.IsOutcome(column))
            remarks.Add("outcome");
        else if (!plan.IsPredictor(column))
            remarks.Add(DescribeUse(column, plan));

        var gaps = column.Cells.Count(cell => cell.Length == 0 || variable.Missing.Contains(cell));
        if (gaps > 0)
            remarks.Add($"{gaps} missing");
        if (variable.Typical is not null && !plan.ScaleOf(column).IsKnown)
            remarks.Add("scale from the table");
        return $"  - {PatientLines.Variable(variable)}" + (remarks.Count == 0 ? "" : $"   # {string.Join("; ", remarks)}");
    }

    private static string DescribeUse(DraftColumn column, DraftPlan plan)
    {
        if (plan.Confounders.Contains(column))
            return "it only adjusts the ratios";
        return plan.Criteria.Reads(column) ? "it only selects the patients" : "it only gives subgroups";
    }

    private static ImmutableArray<string> ListCodes(DraftColumn column, DraftPlan plan)
    {
        ImmutableArray<string> codes = [.. plan.Codes.List(column)];
        return plan.Codes.HasNotKnown(column) ? codes.Add(Variable.NotKnown) : codes;
    }

    /// <summary>Gets the unit that a number's dates, cells or name show; empty for none.</summary>
    private static string FindUnit(DraftColumn column, DraftPlan plan)
    {
        var isTime = column == plan.Time;
        if (isTime && plan.Tables[0].Decisions.Times.GetValueOrDefault(column.Name) is { From.Length: > 0 })
            return "days";
        return column.Unit.Length > 0 ? column.Unit : VariableNames.FindUnit(column.Name, isTime);
    }

    private static string FindMeaning(DraftColumn column, DraftPlan plan)
    {
        if (column == plan.Time)
            return VariableNames.FindEndpoint(column.Name) ?? "";

        return column == plan.Event ? DescribeEvent(column, plan) : "";
    }

    private static string DescribeEvent(DraftColumn column, DraftPlan plan)
    {
        // Among competing events, the column's name does not say which one is predicted.
        var cells = plan.Tables.SelectMany(table => SurvivalColumns.ListEventCells(table, column));
        var statuses = cells.DistinctBy(CodeNormaliser.KeyOf).ToList();
        var named = statuses.FindAll(status => status.Any(char.IsLetter));
        if (plan.Task.Spec is SurvivalTask { CompetingEvents: true } && named.Count > 0)
        {
            var frequent = plan.Tables.SelectMany(own => SurvivalColumns.ListEventCells(own, column).Except(own.Decisions.RareEvents));
            var quoted = named.Intersect(frequent).ToList();
            return string.Join(" or ", quoted.Count < named.Count ? [.. quoted, "a rarer event"] : quoted);
        }

        // A passport has no map, so its dictionary records what the table's numbers meant.
        var isCensoring = DraftGuess.Censoring([column]) is not null;
        var numbers = statuses.Except(named).Select(CodeNormaliser.Of).Order(StringComparer.Ordinal).ToList();
        if (numbers is not ([] or ["1"]))
            return EventMeaning.Record(numbers);
        if (named.Count == 0 && EventMeaning.IsNamedLikeStatus(column.Name))
            return EventMeaning.Plain;

        // The map turns such a column round, so the name alone would mislead a reader of the methods.
        return isCensoring ? EventMeaning.Plain : "";
    }
}
