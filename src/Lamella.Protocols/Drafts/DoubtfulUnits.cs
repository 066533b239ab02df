namespace Lamella.Protocols;

/// <summary>
/// Decides on the numbers that seem to have another unit at some hospitals. A predictor is left out there if that costs little.
/// Otherwise the study stops until their maps convert it.
/// </summary>
internal static class DoubtfulUnits
{
    /// <summary>The share of all patients who may lose a predictor's value without a stop.</summary>
    private const double MaxLostShare = 0.1;

    /// <summary>Lists the lines of a hospital's map.</summary>
    /// <param name="hospital">As the plan's rows name it.</param>
    public static IEnumerable<string> ListLines(DraftPlan plan, string hospital)
    {
        var doubted = plan.Variables.Where(plan.IsNumber).Where(column => plan.ScaleOf(column).Doubts.ContainsKey(hospital)).ToList();
        var omitted = doubted.FindAll(column => IsLeftOut(plan, column)).ConvertAll(column => column.Name);
        if (omitted.Count > 0)
            yield return $"absent: {YamlText.ListOf(omitted)}   # CHECK: to use these columns, replace this line by the next";

        foreach (var line in DataDoubt.ListChanges(doubted.Select(column => plan.ScaleOf(column).Doubts[hospital])))
            yield return $"# {line}   # CHECK: these columns seem to have another unit or meaning than the study's";
    }

    public static IEnumerable<string> ListNotes(DraftPlan plan)
    {
        foreach (var column in plan.Variables.Where(column => plan.IsNumber(column) && IsLeftOut(plan, column)))
        {
            foreach (var (hospital, doubt) in plan.ScaleOf(column).Doubts)
                yield return $"Left out at {YamlText.Of(hospital)}, until its map converts them: {doubt.Words}";
        }
    }

    /// <summary>Says why a number would stop the study if it predicted; null if it would not.</summary>
    public static string? FindObjection(DraftPlan plan, DraftColumn column)
    {
        if (CostsLittle(plan, column))
            return null;
        return $"it seems to have another unit at {string.Join(", ", plan.ScaleOf(column).Doubts.Keys)}";
    }

    private static bool IsLeftOut(DraftPlan plan, DraftColumn column)
    {
        if (!plan.IsPredictor(column) || plan.Criteria.Reads(column) || plan.Confirmed.Contains(column.Name))
            return false;
        return CostsLittle(plan, column);
    }

    private static bool CostsLittle(DraftPlan plan, DraftColumn column)
    {
        var doubts = plan.ScaleOf(column).Doubts;
        return plan.Rows.Count(row => doubts.ContainsKey(row.Hospital)) <= MaxLostShare * plan.Rows.Count;
    }
}
