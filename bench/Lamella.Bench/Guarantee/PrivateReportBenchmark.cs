namespace Lamella.Bench;

/// <summary>Judges the report of a private network in made-up studies: its intervals, and its test whether the slides add.</summary>
internal sealed class PrivateReportBenchmark : IBenchmark
{
    /// <summary>Each trained network is tested on several held-out groups of each size.</summary>
    private const int Networks = 80, Groups = 5;

    private const int Training = 400, Population = 3000;
    private const double MinCoveredPercent = 92, FalseShare = 0.025;

    private static readonly int[] Sizes = [100, 160];

    public string Name => "private-report";

    public string Summary => "the coverage and width of a private network's intervals, and the errors and power of its test of the slides";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        var rows = new List<BenchmarkRow>();
        foreach (var task in MadeUpPrivateStudy.Tasks)
        {
            foreach (var slides in Enum.GetValues<MadeUpSlides>())
            {
                var trials = AllCores.Select([.. Enumerable.Range(1, Networks)], seed => Try(task, slides, (ulong)seed));
                var figures = trials.SelectMany(own => own).ToLookup(found => found.Name, found => found.Value);
                rows.AddRange(figures.Select(values => Sum($"{Name}/{task}/{values.Key}", [.. values])));
            }
        }

        return rows;
    }

    private static BenchmarkRow Sum(string name, List<double> values)
    {
        var unit = $"% of {values.Count}";
        if (name.EndsWith("is covered", StringComparison.Ordinal))
            return BenchmarkRow.Plain(name, 100 * values.Average(), unit) with { Met = 100 * values.Average() >= MinCoveredPercent };

        if (name.EndsWith("power", StringComparison.Ordinal))
            return BenchmarkRow.Plain(name, 100 * values.Average(), unit);

        if (!name.Contains("falsely"))
            return BenchmarkRow.Plain(name, values.Order().ElementAt(values.Count / 2), "median");

        // More false answers than this have a chance below 5 %.
        var most = FalseShare + (1.645 * Math.Sqrt(FalseShare * (1 - FalseShare) / values.Count));
        return BenchmarkRow.AtMost(name, 100 * values.Average(), unit, 100 * most);
    }

    private static List<(string Name, double Value)> Try(string task, MadeUpSlides slides, ulong seed)
    {
        var study = new MadeUpNetworkStudy(task, seed) { Slides = slides, Strength = slides == MadeUpSlides.Hospital ? 0.6 : 0.9 };
        var training = study.Draw(Training);
        var state = new PrivateFit(study.Method).Try(training, seed);
        var population = slides == MadeUpSlides.OwnRisk ? study.Draw(Population, isHeldOut: true) : null;
        var truth = population is null ? null : new TrueFigures(study.Method, state, population);
        var found = new List<(string Name, double Value)>();
        foreach (var size in Sizes.SelectMany(size => Enumerable.Repeat(size, Groups)))
        {
            var figures = study.Report(state, training, study.Draw(size, isHeldOut: true));
            var test = figures.ReadFindings().SlideTest;
            var adds = test?.Z > Interval.Z95 ? 1 : 0;
            var judged = truth is null
                ? [($"slides add falsely, {(slides == MadeUpSlides.Hospital ? "hospital" : "mirror")}", adds)]
                : Judge(study.Protocol, figures, truth).Append(("power", adds));
            found.AddRange(judged.Select(own => ($"{size}/{own.Item1}", own.Item2)));
            if (truth is not null && test is not null)
                found.Add(($"{size}/stated detectable gain", test.Detectable));
        }

        return found;
    }

    private static IEnumerable<(string, double)> Judge(StudyProtocol protocol, IEvaluator figures, TrueFigures truth)
    {
        static double Covers(double? low, double value, double? high) => low <= value && value <= high ? 1 : 0;

        var interval = figures.Estimates.Overall!.GetMetricInterval();
        yield return ("figure is covered", Covers(interval.Low, truth.Figure, interval.High));
        yield return ("width", interval.High - interval.Low);
        yield return ("true gain", truth.Gain);

        var curves = figures.ReadFindings().Curves;
        var compared = curves.ObservedExpected[0];
        yield return ("excess is covered", Covers(compared.Observed.Low, compared.Expected + truth.Excess, compared.Observed.High));
        if (curves.CalibrationSlope is { } slope)
            yield return ("slope is covered", Covers(slope.Low, truth.Slope, slope.High));

        if (protocol.Task is not SurvivalTask)
            yield break;

        var effects = figures.ReadEffects()!;
        if (effects.Curves is [_, { Points: [_, _, var point, ..] }])
            yield return ("survival is covered", Covers(point.Low, truth.GetSurvival(effects.RiskCuts!.Value[0], point.Time), point.High));
    }
}
