namespace Lamella.Bench;

/// <summary>The differences that totals give, from the clinical model and from own models, agree with the predictions of both.</summary>
internal sealed class DifferenceRule : IShapeRule
{
    public IEnumerable<string> Judge(StudyTrail trail) =>
        from found in Recompute(trail)
        where found.Exact is null || Math.Abs(found.Exact.Value - found.Stated) > found.Allowed
        select $"{found.Name} is {found.Stated:0.000}, but the predictions give {found.Exact:0.000} (allowed: {found.Allowed:0.000}).";

    public static List<Difference> Recompute(StudyTrail trail)
    {
        if (trail.ReadResults() is not { } study)
            return [];
        var models = study.ListModels().Where(model => model.HasTotals && model.Tested.Count > 0).ToList();
        var clinical = models.Find(model => Path.GetFileName(model.FullName) == "clinical")?.Tested ?? [];
        var isNumber = trail.Shape.Has(Trait.Number);
        var found = new List<Difference>();
        foreach (var model in models)
        {
            found.AddRange(Compare(model, "minus-clinical-model", clinical, rows => model.Measure(rows, isWithinHospitals: true)));
            var own = model.ReadOwnPredictions();
            found.AddRange(Compare(model, "minus-own-models", own, rows => MeasureAgainstOwn(model, rows, isNumber)));
        }

        return found;
    }

    /// <summary>Ranks are compared within each fold of a hospital. For a number, knowing the hospital's level is a merit.</summary>
    private static double? MeasureAgainstOwn(ResultFolder model, List<TestedPatient> rows, bool isNumber)
    {
        // The model of a tiny hospital can predict far beyond all outcomes. Only here does the stated clipping matter.
        if (model.Clipping is { } range)
            rows = rows.ConvertAll(range.Clip);

        var strata = rows.GroupBy(row => (row.Hospital, isNumber ? "" : row.Fold)).Select(stratum => stratum.ToList()).ToList();
        return isNumber ? PlainMetrics.RSquared(strata, centresErrors: false) : PlainMetrics.Concordance(strata, isStratified: true);
    }

    private static IEnumerable<Difference> Compare(ResultFolder model, string kind, List<TestedPatient> other,
        Func<List<TestedPatient>, double?> measure)
    {
        var byPatient = other.ToDictionary(row => (row.Id, row.Seed));
        foreach (var (group, figure) in model.ReadFindings()?.FiguresByGroup ?? [])
        {
            if ($"{figure["kind"]}" != kind || (double?)figure["value"] is not { } stated)
                continue;
            var rows = model.SelectGroup(group).FindAll(row => byPatient.ContainsKey((row.Id, row.Seed)));
            var difference = measure(rows) - measure(rows.ConvertAll(row => byPatient[(row.Id, row.Seed)]));
            var allowed = AllowedError.OfNoisyFigure(model.CountInformative(rows), group);
            yield return new Difference($"{kind} ({group})", stated, difference, allowed);
        }
    }

    /// <param name="Exact">What the predictions give; null if they have nothing to compare.</param>
    internal sealed record Difference(string Name, double Stated, double? Exact, double Allowed);
}
