namespace Lamella.Evidence;

/// <summary>Lists the exact counts that a report prints about a group, with those that follow from them by subtraction.</summary>
internal sealed class ExactCounts(GroupEstimates figures)
{
    public IEnumerable<(CountKey Key, int[] Counts)> List() =>
        [CountFlow(), CountFits(), .. CountCharacteristics(), .. CountSubgroups(), .. CountAtRisk()];

    private (CountKey, int[]) CountFlow()
    {
        var cohort = figures.Plan.Cohort;
        var counts = cohort.ReadFlow(figures.Totals).Excluded.Select(reason => reason.Patients).ToList();
        counts.AddRange(cohort.ReadSlides(figures.Totals)?.Values ?? []);
        if (CorrectionCounts.IsDeclared(figures.Model))
        {
            var (excluded, outlined) = CorrectionCounts.Read(figures.Totals);
            counts.AddRange(excluded, outlined);
        }

        // Only a model on slides counts slides, so each model has a key of its own.
        return (new CountKey(CountKind.Flow, $"{counts.Count}"), [.. counts.Select(count => (int)count)]);
    }

    private (CountKey, int[]) CountFits()
    {
        var plan = figures.Plan.Effects;
        var complete = plan.Adjusted?.ReadSize(figures.Totals) ?? 0;
        var sizes = plan.Alone.Select(fit => fit.ReadSize(figures.Totals)).Append(complete).ToList();
        var counts = sizes.SelectMany(size => new[] { size, figures.Patients - size, size - complete });
        return (new CountKey(CountKind.FitSizes, $"{sizes.Count}"), [.. counts]);
    }

    private IEnumerable<(CountKey, int[])> CountCharacteristics()
    {
        foreach (var counted in figures.Plan.Exact!.Characteristics.Read(figures.Totals))
        {
            List<int> counts = [.. counted.Counts, figures.Patients - counted.Counts.Sum()];

            // The mean of a number that is mostly 0 or 1 counts patients.
            if (counted.Number is { IsWhole: true, HasNegatives: false, Mean: < 1 } number)
            {
                var ones = (int)Math.Round(number.Mean * number.Known);
                counts.AddRange(ones, number.Known - ones);
            }

            yield return (new CountKey(CountKind.Characteristic, counted.Variable.Name), [.. counts]);
        }
    }

    private IEnumerable<(CountKey, int[])> CountSubgroups()
    {
        foreach (var variable in figures.Plan.Effects.Subgroups.Select(subgroup => subgroup.Variable.Name).Distinct())
        {
            var (patients, events) = figures.Plan.Exact!.Subgroups.Read(figures.Totals, variable);
            yield return (new CountKey(CountKind.SubgroupSizes, variable), patients);
            if (events is null)
                continue;
            var pairs = patients.Zip(events, (all, with) => new[] { all - with, with });
            yield return (new CountKey(CountKind.SubgroupEvents, variable), [.. pairs.SelectMany(pair => pair)]);
        }
    }

    /// <summary>Risk groups change with the model, so only their sum at a common time can be compared between studies.</summary>
    private IEnumerable<(CountKey, int[])> CountAtRisk()
    {
        if (figures.Model.Task is not SurvivalTask || !ExactTallies.IsOfPrimary(figures.Totals))
            yield break;
        var curves = new ExactEffects(figures).Read().Curves;
        var byTime = curves.SelectMany(curve => curve.Points).GroupBy(point => point.Time);
        foreach (var points in byTime.Where(points => points.Count() == curves.Length))
        {
            var atRisk = (int)points.Sum(point => point.AtRisk);
            yield return (new CountKey(CountKind.SurvivalCurves, $"{points.Key}"), [atRisk, figures.Patients - atRisk]);
        }
    }
}
