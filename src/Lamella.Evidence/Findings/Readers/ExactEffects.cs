namespace Lamella.Evidence;

/// <summary>Puts the exact sizes and survival curves of a group in place of the noisy ones. A size is true, or it is not shown.</summary>
internal sealed class ExactEffects(StudyProtocol model, TalliedFigures figures)
{
    private readonly ExactTallies exact = figures.Plan.Exact!;
    private readonly EffectPlan plan = figures.Plan.Effects;
    private readonly TallyTotals totals = figures.Totals;
    private readonly int smallestCell = model.Reporting.MinimumCell;

    /// <summary>Gets all events; null if the report hides them, and so also all their parts.</summary>
    private int? Events => figures.Outcomes is { } outcomes ? ShownCount.HideOutcomes(outcomes, smallestCell)[1].Value : null;

    public EffectFindings Apply(EffectFindings noisy)
    {
        var sizesAlone = plan.Alone.SelectMany(fit => fit.Terms.Select(_ => CountFit(fit)));
        var effects = noisy with
        {
            IsExact = true,
            Alone = [.. noisy.Alone.Zip(sizesAlone, (effect, size) => effect with { Size = size })],
            Adjusted = [.. noisy.Adjusted.Select(effect => effect with { Size = CountFit(plan.Adjusted!) })],
            RiskGroups = [.. noisy.RiskGroups.Select(effect => effect with { Size = new GroupSize(figures.Patients, Events) })],
            Subgroups = [.. noisy.Subgroups.GroupBy(level => level.Variable).SelectMany(CountLevels)],
        };
        if (exact.Survival is null || !totals.HasExactOutcomes)
            return effects;

        var curves = exact.Survival.Read(totals).Select(ReadCurve).ToImmutableArray();
        return effects with { HasExactCurves = true, Curves = curves, Calibration = ReadCalibration(curves) };
    }

    /// <summary>A size is hidden if it lies just below another, since that would tell how few patients lack a value.</summary>
    private GroupSize? CountFit(StratifiedFit fit)
    {
        var patients = fit.ReadSize(totals);
        if (patients == figures.Patients)
            return new GroupSize(patients, Events);

        var containing = fit == plan.Adjusted ? plan.Alone : [];
        var differences = containing.Select(other => other.ReadSize(totals)).Append(figures.Patients).Select(size => size - patients);
        var isTelling = differences.Append(patients).Any(count => ShownCount.IsSmall(count, smallestCell));
        return isTelling ? null : new GroupSize(patients, Events: null);
    }

    private IEnumerable<SubgroupEffect> CountLevels(IGrouping<string, SubgroupEffect> levels)
    {
        var (patients, events) = exact.Subgroups.Read(totals, levels.Key);
        var shown = ShownCount.Hide(patients, smallestCell);
        foreach (var (i, level) in levels.Index())
        {
            var size = shown[i].Value is { } count ? CreateSize(count, events?[i]) : null;
            yield return level with { Score = level.Score with { Size = size } };
        }
    }

    private GroupSize CreateSize(int patients, int? events) => new(patients, Events is null ? null : events);

    private RiskCurve ReadCurve(StepTable table, int group)
    {
        var points = table.ReadSurvival(plan.RiskGroups!.Times, figures.VarianceFactor);
        return TalliedEffects.CreateCurve(plan.RiskGroups, totals, group, CreateSize(table.Patients, table.Events), points);
    }

    private SurvivalCalibration? ReadCalibration(ImmutableArray<RiskCurve> curves)
    {
        if (exact.Survival!.ReadPredicted(totals) is not { } predicted)
            return null;

        var groups = new List<CalibrationGroup>();
        foreach (var (curve, expected) in curves.Zip(predicted.Survival))
        {
            var observed = curve.Points.Last(point => point.Time <= predicted.Time);
            groups.Add(new CalibrationGroup(expected, observed.Survival, observed.Low, observed.High, curve.Size.Patients));
        }

        return new SurvivalCalibration(predicted.Time, [.. groups]);
    }
}
