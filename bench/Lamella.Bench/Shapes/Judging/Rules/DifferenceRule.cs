namespace Lamella.Bench;

/// <summary>The differences that totals give, from the clinical model and from own models, agree with the predictions of both.</summary>
internal sealed class DifferenceRule : IShapeRule
{
    public IEnumerable<string> Judge(StudyTrail trail)
    {
        if (trail.ReadResults() is not { } study)
            return [];
        var models = study.ListModels().Where(model => model.HasTotals && model.Tested.Count > 0).ToList();
        var clinical = models.Find(model => Path.GetFileName(model.FullName) == "clinical")?.Tested ?? [];
        var isNumber = trail.Shape.Has(Trait.Number);
        var breaches = new List<string>();
        foreach (var model in models)
        {
            breaches.AddRange(Compare(model, "minus-clinical-model", clinical, rows => model.Measure(rows, isWithinHospitals: true)));
            breaches.AddRange(Compare(model, "minus-own-models", model.ReadOwnPredictions(), rows => MeasureAgainstOwn(rows, isNumber)));
        }

        return breaches;
    }

    /// <summary>Ranks are compared within each fold of a hospital. For a number, knowing the hospital's level is a merit.</summary>
    private static double? MeasureAgainstOwn(List<TestedPatient> rows, bool isNumber)
    {
        var strata = rows.GroupBy(row => (row.Hospital, isNumber ? "" : row.Fold)).Select(stratum => stratum.ToList()).ToList();
        return isNumber ? PlainMetrics.RSquared(strata, centresErrors: false) : PlainMetrics.Concordance(strata, isStratified: true);
    }

    private static IEnumerable<string> Compare(ResultFolder model, string kind, List<TestedPatient> other,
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
            if (difference is null || Math.Abs(difference.Value - stated) > allowed)
                yield return $"{kind} ({group}) is {stated:0.000}, but the predictions give {difference:0.000} (allowed: {allowed:0.000}).";
        }
    }
}
