namespace Lamella.Evidence;

/// <summary>Reads ratios and survival curves beside exact totals. A size is true, or it is not shown.</summary>
internal sealed class ExactEffects(GroupEstimates group)
{
    private readonly ExactTallies exact = group.Plan.Exact!;
    private readonly EffectPlan plan = group.Plan.Effects;
    private readonly TallyTotals totals = group.Totals;
    private readonly SummedFits sums = new(group);
    private readonly int smallestCell = group.Model.Reporting.MinimumCell;

    /// <summary>Gets all events; null if the report hides them, and so also all their parts.</summary>
    private int? Events => group.Outcomes is { } outcomes ? ShownCount.HideOutcomes(outcomes, smallestCell)[1].Value : null;

    public EffectFindings Read()
    {
        var reader = new EffectsReader(group, fit => sums.Read(fit) with { Size = Count(fit) });
        var effects = reader.Read(sums.WhyWithheld) with { IsExact = true };
        if (exact.Survival is null || !sums.HasEnoughForCurves)
            return effects;
        if (!ExactTallies.IsOfPrimary(totals))
            return effects with { Curves = [.. sums.DrawCurves(sums.ReadLifeTables(), effects.MinAtRisk)] };

        var curves = exact.Survival.Read(totals).Select(ReadCurve).ToImmutableArray();
        return effects with
        {
            HasExactCurves = true,
            MinAtRisk = exact.Bins.SmallestCell,
            Curves = curves,
            Calibration = ReadCalibration(curves),
        };
    }

    /// <summary>A size is hidden if it lies just below another, since that would tell how few patients lack a value.</summary>
    private GroupSize? Count(StratifiedFit fit)
    {
        if (plan.Subgroups.FirstOrDefault(subgroup => subgroup.Fit == fit) is { } level)
            return Count(level);

        var patients = fit == plan.RiskGroups?.Fit ? group.Patients : fit.ReadSize(totals);
        if (patients == group.Patients)
            return new GroupSize(patients, Events);

        var containing = fit == plan.Adjusted ? plan.Alone : [];
        var differences = containing.Select(other => other.ReadSize(totals)).Append(group.Patients).Select(size => size - patients);
        var isTelling = differences.Append(patients).Any(count => ShownCount.IsSmall(count, smallestCell));
        return isTelling ? null : new GroupSize(patients, Events: null);
    }

    private GroupSize? Count(Subgroup subgroup)
    {
        var (patients, events) = exact.Subgroups.Read(totals, subgroup.Variable.Name);
        return ShownCount.Hide(patients, smallestCell)[subgroup.Level].Value is { } count
            ? CreateSize(count, events?[subgroup.Level]) : null;
    }

    private GroupSize CreateSize(int patients, int? events) => new(patients, Events is null ? null : events);

    private RiskCurve ReadCurve(StepTable table, int place)
    {
        var points = table.ReadSurvival(plan.RiskGroups!.Times, group.VarianceFactor);
        return EffectsReader.CreateCurve(group, place, CreateSize(table.Patients, table.Events), points);
    }

    private SurvivalCalibration? ReadCalibration(ImmutableArray<RiskCurve> curves)
    {
        if (exact.Survival!.ReadPredicted(totals) is not { } predicted)
            return null;

        var compared = new List<CalibrationGroup>();
        foreach (var (curve, expected) in curves.Zip(predicted.Survival))
        {
            var observed = curve.Points.Last(point => point.Time <= predicted.Time);
            compared.Add(new CalibrationGroup(expected, observed.Survival, observed.Low, observed.High, curve.Size.Patients));
        }

        return new SurvivalCalibration(predicted.Time, [.. compared]);
    }
}
