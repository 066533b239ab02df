namespace Lamella.Bench;

/// <summary>Measures what hiding the outcomes of held-out patients costs: the errors of figures, and the coverage of intervals.</summary>
internal sealed class HeldOutBenchmark(int studies) : IBenchmark
{
    private const int Population = 5000;

    private static readonly (int Patients, int Hospitals)[] Sizes = [(60, 1), (200, 2)];

    public string Name => "held-out";

    public string Summary => "the errors and intervals of external hospitals' figures, whose sums have noise";

    public IReadOnlyList<BenchmarkRow> Run(string scratch) =>
    [
        .. HeldOutStudy.Tasks.Keys.SelectMany(task => Sizes.SelectMany(size => Measure(task, size.Patients, size.Hospitals))),
        .. Measure("survival", size: 60, hospitals: 1, consents: false),
        .. Measure("survival", size: 100, hospitals: 2, consents: false),
        .. Measure("survival", size: 200, hospitals: 2, consents: false),
    ];

    private static double? Covers(Interval? interval, double truth) =>
        interval is { } known ? (known.Low <= truth && truth <= known.High ? 100 : 0) : null;

    /// <summary>The primary model has the true risks, so its calibration is perfect. Other truths come from more patients.</summary>
    private static Dictionary<string, double?> Try(HeldOutStudy study, bool consents)
    {
        var task = study.Protocol.Task;
        var figures = study.ReadFigures(HeldOutStudy.Primary, consents);
        var own = study.Describe(study.Patients, HeldOutStudy.Primary);
        var population = study.Describe(study.Draw(Population, hospitals: 1), HeldOutStudy.Primary);
        var truth = PatientMetric.Measure(task, population.Scored)!.Value;
        var exact = PatientMetric.Measure(task, own.Scored);

        // These hospitals are alike, so the figure within them has the same truth.
        var shown = figures.Overall ?? figures.Within?.Figure;
        var found = new Dictionary<string, double?>
        {
            ["error"] = Math.Abs(shown?.Value - exact?.Value ?? double.NaN),
            ["figure is covered"] = Covers(shown?.GetMetricInterval(), truth),
            ["figure is overall"] = figures.Overall is null ? 0 : 100,
            ["gain is covered"] = Covers(figures.OverClinical?.Figure.GetInterval(), GetGain(figures, population)),
            ["signed figure is covered"] = Covers(Sign(study), truth),
        };
        if (figures.Plan.Slope is { } slope)
            found["slope is covered"] = Covers(slope.Read(figures.Totals)?.GetInterval(), 1);
        if (figures.Plan.Effects.RiskGroups is { } groups)
            found["survival is covered"] = CoversSurvival(groups, figures);
        if (figures.Plan.HospitalCalibration is not { } calibration)
            return found;

        var first = calibration.Read(figures.Totals).FirstOrDefault();
        found["hospital's mean is covered"] = Covers(first?.Observed.GetInterval(), first?.Expected ?? 0);
        found["hospital's slope is covered"] = Covers(first?.Slope?.GetInterval(), 1);
        return found;
    }

    private static double GetGain(TalliedFigures figures, TalliedPatients population)
    {
        var scored = population.Scored;
        var clinical = new ScoredPatients(scored.Outcome, population.Clinical!, scored.Outputs, scored.Time);
        var gain = figures.Plan.Stratified.GetPart(scored).Subtract(figures.Plan.Stratified.GetPart(clinical));
        return gain.Numerator / gain.Weight;
    }

    private static Interval? Sign(HeldOutStudy study)
    {
        var hospital = study.ListHospitals(HeldOutStudy.Primary)[0];
        var protocol = study.Protocol with { Reporting = study.Protocol.Reporting with { Bootstrap = 1 } };
        var exact = ScopeScores.Of(protocol, hospital.Scored, seed: 1, scope: "");
        var signed = HeldOutScores.Limit(protocol, exact, hospital.Scored, study.GetDraws(hospital.Site!.Value)).Metrics[0];
        return signed is { Low: { } low, High: { } high } ? new Interval(low, high) : null;
    }

    /// <summary>Checks the middle risk group at the second time.</summary>
    private static double? CoversSurvival(RiskGroups groups, TalliedFigures figures)
    {
        if (groups.ListFilled(figures.Totals).Count < 2)
            return null;
        if (groups.ReadSurvival(figures.Totals, group: 1, varianceFactor: 1) is not [_, _, var point, ..])
            return null;
        return Covers(new Interval(point.Low, point.High), groups.ReadPredicted(figures.Totals, group: 1, point.Time)!.Value);
    }

    /// <param name="consents">Whether the hospitals allow exact totals.</param>
    private IEnumerable<BenchmarkRow> Measure(string task, int size, int hospitals, bool consents = true)
    {
        var trials = TallyTrial.Repeat(studies, seed => Try(new HeldOutStudy(HeldOutStudy.Tasks[task], size, hospitals, seed), consents));
        foreach (var figure in trials[0].Keys)
        {
            var name = $"{Name}/{task}{(consents ? "" : " without exact totals")}/{size}/{figure}";
            var values = trials.Select(trial => trial[figure]).OfType<double>().Where(double.IsFinite).Order().ToList();
            yield return figure == "error"
                ? BenchmarkRow.Plain(name, values[(int)(0.95 * values.Count)], "in 95 %")
                : BenchmarkRow.Plain(name, values.Count > 0 ? values.Average() : null, $"% of {values.Count}");
        }
    }
}
