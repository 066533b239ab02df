namespace Lamella.Evidence;

/// <summary>Reads what a held-out group with <see cref="HiddenOutcomes"/> has beside its counts, and leaves out what it lacks.</summary>
internal sealed class HiddenEvaluator(IEvaluator counted, HiddenOutcomes hidden) : IEvaluator
{
    /// <summary>The patients whom a group needed for its curves, and for ratios.</summary>
    private const int MinForCurves = 30, MinForRatios = 150;

    private const string PredictedName = "life-table-predicted";

    public GroupEstimates Estimates => counted.Estimates;

    public RiskDivision? Division => counted.Division;

    public GroupFindings ReadFindings()
    {
        var findings = counted.ReadFindings();
        if (Estimates.Patients < MinForCurves)
        {
            var absence = $"Withheld: curves need {MinForCurves} held-out patients.";
            findings = findings with { Curves = new PredictionCurves(findings.Curves.CountNoise) { Absence = absence } };
        }

        // The noise can move a median by a third.
        findings = SurvivalSummary.Add(findings, ReadEffects()) with { MedianSurvival = null, Totals = Describe(findings.Totals) };
        var fits = new StoredHospitalFits(Estimates).Read();
        if (Estimates.Hospitals > 1)
            return findings with { CalibrationByHospital = fits.IsEmpty ? null : fits };
        if (fits is [{ CalibrationSlope: { } slope }] && findings.Curves.IsSlopeOfGroups && Division is not null)
            return findings with { Curves = findings.Curves with { CalibrationSlope = slope, IsSlopeOfGroups = false } };
        return findings;
    }

    public EffectFindings? ReadEffects()
    {
        var effects = counted.ReadEffects()! with { MinAtRisk = PrivateEvaluator.MinAtRisk };
        if (Estimates.Patients < MinForRatios)
            effects = effects with { WhyWithheld = $"with fewer than {MinForRatios} held-out patients, its sums did not leave" };
        if (effects.Curves.IsEmpty || Estimates.Patients < MinForCurves)
            return effects with { Curves = [] };

        var sums = new SummedFits(Estimates);
        if (Estimates.Totals.Find(PredictedName) is not { } cells)
            return effects with { Curves = [.. sums.DrawCurves(sums.ReadLifeTables(), effects.MinAtRisk)] };

        // Each group's predicted survival at 0 has counted it with far less noise, and its cells are shifted equally to that number.
        var risks = Estimates.Plan.Effects.RiskGroups!;
        var predicted = cells.Chunk(risks.Times.Length + 1).ToList();
        var tables = risks.ReadCounts(Estimates.Totals).Zip(predicted, (table, survival) =>
        {
            var shift = (survival[0] - table.Censored - table.Events) / (2 * table.Counts.Length);
            return table.Shift(shift, shift);
        });
        var curves = sums.DrawCurves([.. tables], effects.MinAtRisk).ToImmutableArray();
        return effects with { Curves = curves, Calibration = Calibrate(curves, predicted, risks.Times) };
    }

    public IEnumerable<(CountKey Key, int[] Counts)> ListExactCounts() => counted.ListExactCounts();

    /// <summary>Compares the groups at the middle one of the protocol's times, or at the last one that all their curves reach.</summary>
    private static SurvivalCalibration? Calibrate(ImmutableArray<RiskCurve> curves, List<double[]> predicted, ImmutableArray<double> times)
    {
        var point = Math.Min(1 + (times.Length / 2), curves.Min(curve => curve.Points.Count) - 1);
        if (point == 0)
            return null;

        var compared = curves.Zip(predicted, (curve, sums) =>
        {
            var observed = curve.Points[point];
            var expected = Math.Clamp(sums[point] / sums[0], 0, 1);
            return new CalibrationGroup(expected, observed.Survival, observed.Low, observed.High, curve.Size.Patients);
        });
        return new SurvivalCalibration(times[point - 1], [.. compared]);
    }

    private GroupTotals Describe(GroupTotals totals)
    {
        double[] noises = [hidden.Figure, hidden.Difference, hidden.Squares, hidden.Curve, hidden.Count];
        return totals with
        {
            HidesOutcomes = true,
            Source = "These figures follow from a few sums with noise.",
            Summary = "All sums that tie the outcomes of held-out patients to their scores carried noise, and the intervals include it.",
            Method = "Among held-out patients, outcomes were not counted exactly by score. Each sum that ties them to scores carried "
                + $"Gaussian noise with a standard deviation of about {noises.Min()} to {noises.Max()}, and curves rest on few such sums.",
            Limit = "Figures about held-out patients carry noise that hides their outcomes. Their intervals include it. In a small "
                + "group, a figure can be several hundredths from the exact one, and a curve more than a tenth.",
        };
    }
}
