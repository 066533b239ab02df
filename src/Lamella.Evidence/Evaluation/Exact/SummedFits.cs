namespace Lamella.Evidence;

/// <summary>Reads the small regressions and the life tables of a group, whose sums carry a little noise.</summary>
internal sealed class SummedFits(GroupEstimates group)
{
    /// <summary>A count that lies within so many standard deviations of its noise may be that of all patients.</summary>
    private const double NoiseReach = 4;

    private readonly EffectPlan plan = group.Plan.Effects;
    private readonly TallyTotals totals = group.Totals;

    /// <summary>Gets the reasons for which a ratio is withheld.</summary>
    public string WhyWithheld
    {
        get
        {
            var reason = $"fewer than {Tally.MinGroup} patients, or too few events or patients with a code to stand out from the noise";
            var isAlone = group.IsHeldOut && group.Hospitals == 1;
            return isAlone ? $"{reason}; a hospital alone needs {StratifiedFit.EventsPerTerm} events for each term" : reason;
        }
    }

    /// <summary>Gets whether enough patients of each outcome stand behind curves. Those of survival need no C-index.</summary>
    public bool HasEnoughForCurves
    {
        get
        {
            if (group.HasOnlySize || group.Patients < Tally.MinGroup)
                return false;
            if (group.Overall is not null)
                return true;
            return plan.RiskGroups is { } risks && !HasRareOutcome(group) && !risks.Fit.IsSmall(totals);
        }
    }

    public static bool HasRareOutcome(GroupEstimates group)
    {
        var fewest = group.Model.Task is SurvivalTask ? group.Outcomes?[1] : group.Outcomes?.Min();
        return fewest < group.Model.Reporting.MinimumCell;
    }

    public FitResult Read(StratifiedFit fit) => new(fit.Read(totals, group.VarianceFactor), fit.IsSmall(totals) ? null : Count(fit));

    /// <summary>Reads the life tables. The fit has counted the same patients in two cells, so all cells are shifted to its sums.</summary>
    public List<LifeCounts> ReadLifeTables()
    {
        var risks = plan.RiskGroups!;
        var tables = risks.ReadCounts(totals);
        if (risks.Fit.IsSmall(totals))
            return tables;

        var (patients, events) = risks.Fit.Count(totals);
        var cells = tables.Sum(table => table.Counts.Length);
        var censoredShift = (patients - events - tables.Sum(table => table.Censored)) / cells;
        var eventShift = (events - tables.Sum(table => table.Events)) / cells;
        return tables.ConvertAll(table => table.Shift(censoredShift, eventShift));
    }

    /// <summary>Draws the survival of each risk group by the actuarial method.</summary>
    public IEnumerable<RiskCurve> DrawCurves(List<LifeCounts> tables, int minAtRisk)
    {
        foreach (var (place, size) in FitToAll(tables.ConvertAll(table => Round(table.Censored + table.Events, table.Events))).Index())
        {
            // The number at risk starts with the whole group, and noise must not make it rise.
            var points = LifeTable.Read(plan.RiskGroups!.Times, tables[place], totals.CountNoise, group.VarianceFactor, minAtRisk);
            points[0] = points[0] with { AtRisk = size.Patients };
            for (var i = 1; i < points.Count; i++)
                points[i] = points[i] with { AtRisk = Math.Min(points[i].AtRisk, points[i - 1].AtRisk) };
            yield return EffectsReader.CreateCurve(group, place, size, points);
        }
    }

    /// <summary>Fits the sizes of groups that divide the patients to all patients and events, where these are known.</summary>
    public List<GroupSize> FitToAll(List<GroupSize> sizes)
    {
        if (group.Outcomes?[1] is not { } allEvents)
            return sizes;

        var events = WholeCounts.Fit([.. sizes.Select(size => size.Events!.Value)], allEvents);
        var others = WholeCounts.Fit([.. sizes.Select(size => size.Patients - size.Events!.Value)], group.Patients - allEvents);
        return [.. events.Zip(others, (with, without) => new GroupSize(with + without, with))];
    }

    private static GroupSize Round(double patients, double events)
    {
        patients = Math.Max(0, patients);
        return new GroupSize((int)Math.Round(patients), (int)Math.Round(Math.Clamp(events, 0, patients)));
    }

    /// <summary>Fits that may have all patients get the same numbers, although each has counted them with its own noise.</summary>
    private GroupSize Count(StratifiedFit fit)
    {
        var (patients, events) = fit.Count(totals);
        if (!MayHaveAllPatients(fit))
            return Round(patients, events);

        StratifiedFit?[] candidates = [plan.RiskGroups?.Fit, .. plan.Alone, fit];
        var first = candidates.OfType<StratifiedFit>().First(MayHaveAllPatients);
        return Round(group.Patients, group.Outcomes?[1] ?? first.Count(totals).Events);
    }

    private bool MayHaveAllPatients(StratifiedFit fit) => fit.Count(totals).Patients > group.Patients - (NoiseReach * totals.CountNoise);
}
