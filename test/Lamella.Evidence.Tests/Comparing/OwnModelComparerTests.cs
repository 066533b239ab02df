namespace Lamella.Evidence.Tests;

/// <summary>Made-up predictions of own models, ensemble and federated model, at two training and two external hospitals.</summary>
public sealed class OwnModelComparerTests(ITestOutputHelper output)
{
    private const int Draws = 2000;

    /// <summary>The upper end of a one-sided 95 % range for the share among the draws, if the true one is 2.5 %.</summary>
    private static readonly double MaxFalseShare = 0.025 + (1.645 * Math.Sqrt(0.025 * 0.975 / Draws));

    private static readonly SiteId North = new("north"), South = new("south"), East = new("east"), West = new("west");

    /// <summary>How a study compares: on one computer, from what hospitals sign, or at hospitals that were left out.</summary>
    public enum Manner
    {
        Simulated,
        Signed,
        LeftOut,
    }

    [Fact]
    public void The_external_difference_is_the_federated_figure_minus_the_mean_of_the_own_ones()
    {
        var study = new MadeUp("binary", patients: 40);
        var tables = study.Draw(1, federated: 1.5, north: 0.2, south: 0.8);

        var difference = new OwnModelComparer(study.Protocol, tables).CompareElsewhere()!;

        var figures = tables.ConvertAll(table => CountOrderedPairs([.. table.Rows.Where(row => row.Site == East || row.Site == West)]));
        Assert.Equal(figures[0] - ((figures[1] + figures[2]) / 2), difference.Value!.Value, 1e-9);
        Assert.Equal((2, VerdictKind.Better), (difference.Hospitals, difference.Verdict));
    }

    [Fact]
    public void A_second_copy_of_an_own_model_does_not_narrow_the_interval()
    {
        var study = new MadeUp("binary", patients: 40);
        var tables = study.Draw(1, federated: 1, north: 1, south: 1);
        var copy = tables[1] with { Arm = tables[2].Arm };

        var ofOne = new OwnModelComparer(study.Protocol, [tables[0], tables[1]]).CompareElsewhere()!;
        var ofTwo = new OwnModelComparer(study.Protocol, [tables[0], tables[1], copy]).CompareElsewhere()!;

        Assert.Equal(ofOne.Low!.Value, ofTwo.Low!.Value, 1e-9);
    }

    [Fact]
    public void A_much_better_own_model_is_named_at_home_and_at_the_external_hospitals_only()
    {
        var study = new MadeUp("binary", patients: 150);

        var rivals = new OwnModelComparer(study.Protocol, study.Draw(1, federated: 0.5, north: 2.5, south: 0.5)).ListBetterRivals();

        Assert.All(rivals, rival => Assert.Equal(North, rival.Rival.Site));
        Assert.Equal([FigureKind.External, FigureKind.Hospital], rivals.Select(rival => rival.Scope!.Value.Kind));
    }

    [Fact]
    public void Holm_s_method_stops_at_the_first_test_that_fails()
    {
        // The p-values are 0.001, 0.011, 0.014 and 0.02, and their limits 0.025 over 4, 3, 2 and 1.
        double[] statistics = [-2.2, -3.09, -2.29, -2.054];
        static List<Estimate> Create(IEnumerable<double> values) => [.. values.Select(value => new Estimate(value, 1, 0))];

        Assert.Equal([1], HolmRule.FindNegative(Create(statistics)));
        Assert.Equal([0, 1, 2], HolmRule.FindNegative(Create(statistics[1..])));
    }

    [Theory]
    [InlineData(-3.9, false)]
    [InlineData(-4.0, true)]
    public void Holm_s_method_takes_the_tails_of_Student_s_t(double statistic, bool isFound)
    {
        // Of twelve comparisons, the first needs p <= 0.025 / 12. R's qt gives -3.96 for that at 8 degrees of freedom.
        var values = Enumerable.Repeat(0.0, 11).Prepend(statistic);
        var differences = values.Select(value => new Estimate(value, 1, 0) { Freedom = 8 }.WidenForFewPatients());

        Assert.Equal(isFound, HolmRule.FindNegative([.. differences]).Any());
    }

    [Theory]
    [InlineData("binary", 30, Manner.Simulated)]
    [InlineData("binary", 70, Manner.Simulated)]
    [InlineData("survival", 30, Manner.Simulated)]
    [InlineData("number", 30, Manner.Simulated)]
    [InlineData("binary", 40, Manner.Signed)]
    [InlineData("binary", 70, Manner.Signed)]
    [InlineData("survival", 40, Manner.Signed)]
    [InlineData("number", 40, Manner.Signed)]
    [InlineData("binary", 30, Manner.LeftOut)]
    [InlineData("survival", 30, Manner.LeftOut)]
    [Trait("Tier", "long")]
    public void Equally_good_models_get_no_verdict_significantly_more_often_than_chance_allows(string task, int patients, Manner manner)
    {
        var study = new MadeUp(task, patients);

        var found = Enumerable.Range(0, Draws).Select(draw => study.Compare(manner, draw, study.Draw(draw, 1, 1, 1)))
            .Select(figures => (figures.Elsewhere!.Verdict, HasRival: figures.BetterRivals is { IsEmpty: false })).ToList();

        double[] shares =
        [
            found.Average(one => one.Verdict == VerdictKind.Better ? 1 : 0),
            found.Average(one => one.Verdict == VerdictKind.Worse ? 1 : 0),
            found.Average(one => one.HasRival ? 1 : 0),
        ];
        output.WriteLine($"{task}, {patients}, {manner}: better, worse, a rival: {string.Join(' ', shares)}");
        Assert.All(shares, share => Assert.InRange(share, 0, MaxFalseShare));
    }

    [Theory]
    [InlineData(Manner.Simulated)]
    [InlineData(Manner.Signed)]
    [Trait("Tier", "long")]
    public void A_gain_of_a_tenth_in_the_AUC_is_mostly_found_among_140_external_patients(Manner manner)
    {
        var study = new MadeUp("binary", patients: 70);

        var found = Enumerable.Range(0, Draws).Select(draw => study.Draw(draw, federated: 1.2, north: 0.7, south: 0.7))
            .Select((tables, draw) => study.Compare(manner, draw, tables).Elsewhere!).ToList();

        var power = found.Average(one => one.Verdict == VerdictKind.Better ? 1 : 0);
        output.WriteLine($"{manner}: gain {found.Average(one => one.Value)}, power {power}");
        Assert.InRange(power, 0.5, 1);
    }

    private static double CountOrderedPairs(List<PredictionRow> rows) => (
        from positive in rows.Where(row => row.Outcome == 1)
        from negative in rows.Where(row => row.Outcome == 0)
        select positive.Scores[0] > negative.Scores[0] ? 1.0 : 0).Average();

    /// <param name="patients">Those of each hospital.</param>
    private sealed class MadeUp(string task, int patients)
    {
        /// <summary>The correlation of two models' errors for a patient.</summary>
        private const double Shared = 0.5;

        public StudyProtocol Protocol { get; } = ExampleStudies.Protocol(task switch
        {
            "survival" => new SurvivalTask("time", "y"),
            "number" => new RegressionTask("y"),
            _ => new BinaryTask("y", "yes"),
        }) with
        {
            Sites = [new(North, SiteRole.Train), new(South, SiteRole.Train), new(East, SiteRole.External), new(West, SiteRole.External)],
            Split = new CrossValidation(),
            Reporting = new ReportingSpec { Bootstrap = 1 },
        };

        public ModelFigures Compare(Manner manner, int draw, List<PredictionTable> tables)
        {
            var figures = new ModelFigures("", "", "");
            if (manner == Manner.Signed)
                return new SignedRivals(Protocol, Sign(draw, tables)).AddTo(figures);
            if (manner == Manner.LeftOut)
            {
                var folds = Protocol.Sites.Select(site => tables[0] with { Rows = tables[0].TestRows(ScopeNames.Site(site.Id)) });
                return new LeftOutComparer(Protocol, [.. folds], tables[1..3]).AddTo(figures);
            }

            var comparer = new OwnModelComparer(Protocol, tables);
            return figures with { Elsewhere = comparer.CompareElsewhere(), BetterRivals = comparer.ListBetterRivals() };
        }

        /// <summary>Gives each model a signal, in standard deviations of its error. The ensemble has that of the federated model.</summary>
        public List<PredictionTable> Draw(int draw, double federated, double north, double south)
        {
            var random = new RandomStream((ulong)draw, task, "own models", 0);
            var truths = new List<(PredictionRow Row, double Risk, double Error)>();
            foreach (var site in Protocol.Sites)
            {
                for (var patient = 0; patient < patients; patient++)
                {
                    var risk = task == "binary" ? Convert.ToInt32(patient % 3 == 0) : random.NextGaussian();
                    var time = (float)(-Math.Log(1 - random.NextDouble()) / Math.Exp(risk));
                    var outcome = task == "survival" ? Convert.ToInt32(time < 1) : (float)risk;
                    var row = new PredictionRow($"{patient}", site.Id, PredictionTable.Test, outcome, null, []);
                    truths.Add((task == "survival" ? row with { Time = Math.Min(1, time) } : row, risk, random.NextGaussian()));
                }
            }

            PredictionTable Predict(string arm, string? strategy, double signal) => new(arm, strategy, Seed: 1, [.. truths.Select(truth =>
            {
                var error = (Math.Sqrt(Shared) * truth.Error) + (Math.Sqrt(1 - Shared) * random.NextGaussian());
                return truth.Row with { Scores = [(float)(((signal * truth.Risk) + error) / 2)] };
            })]);

            return
            [
                Predict(ArmNames.Federated, Protocol.Strategies[0].Name, federated),
                Predict(ArmNames.Local(North), null, north),
                Predict(ArmNames.Local(South), null, south),
                Predict(ArmNames.Ensemble, null, federated),
            ];
        }

        /// <summary>Lets each hospital sign its figures, with the noise of its own secret.</summary>
        private RunState Sign(int draw, List<PredictionTable> tables)
        {
            var id = new RunId("", Protocol.Strategies[0].Name, Seed: 1);
            var sent = Protocol.MainSites.Select(site => new OwnModelSent(site, 1, Head.Empty, id, "", 0, []));
            var run = new RunState(id) { SentModels = [.. sent] };
            var metric = new ScoredMetric(MetricSet.For(Protocol.Task).Primary.Name, Value: 0.7, Low: null, High: null);
            foreach (var site in Protocol.Sites)
            {
                var scored = tables.ConvertAll(table => PredictionTable.Score(table.TestRows(ScopeNames.Site(site.Id))));
                var rivals = tables.Zip(scored, (table, own) => new RivalScores(table.Arm, own.Scores)).Skip(1).ToList();
                var draws = new DrawSource(site.Id.Value, SHA256.HashData(Encoding.UTF8.GetBytes($"{draw}:{site.Id}")));
                var measurer = new RivalFigures(Protocol, site.Id, scored[0], draws);
                var figures = site.Role == SiteRole.Train ? measurer.MeasureAtTrainer(rivals) : measurer.MeasureAtTester(rivals);
                run = run with
                {
                    Scores = run.Scores.Add(new ModelScored(site.Id, 1, Head.Empty, id, ArmNames.Federated, "", patients, "", [metric])),
                    OwnModelTests = run.OwnModelTests.Add(new OwnModelsTested(site.Id, 2, Head.Empty, id, figures)),
                };
            }

            return run;
        }
    }
}
