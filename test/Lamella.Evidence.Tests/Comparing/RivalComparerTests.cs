using MathNet.Numerics.Distributions;

namespace Lamella.Evidence.Tests;

/// <summary>Made-up predictions of a model on slides, and a rival column whose errors go with the model's.</summary>
public sealed class RivalComparerTests(ITestOutputHelper output)
{
    private const int Draws = 2000;
    private const double Margin = 0.05, ModelAuc = 0.8, Shared = 0.8;

    /// <summary>The upper end of a one-sided 95 % range for the share among the draws, if the true one is 2.5 %.</summary>
    private static readonly double MaxFalseShare = 0.025 + (1.645 * Math.Sqrt(0.025 * 0.975 / Draws));

    private static readonly StudyProtocol Binary = Create(new BinaryTask("y", "yes"));

    [Theory]
    [InlineData(-0.04, 0.04, VerdictKind.Equivalent)]
    [InlineData(0.01, 0.04, VerdictKind.Equivalent)]
    [InlineData(0.01, 0.06, VerdictKind.Better)]
    [InlineData(-0.06, -0.01, VerdictKind.Worse)]
    [InlineData(-0.04, 0.06, VerdictKind.NotShown)]
    [InlineData(-0.06, 0.04, VerdictKind.NotShown)]
    public void Equivalence_needs_both_ends_within_the_margin(double low, double high, VerdictKind expected) =>
        Assert.Equal(expected, RivalAnswer.Decide(new MeanInterval((low + high) / 2, low, high), Margin));

    [Fact]
    public void For_a_number_the_rival_is_scaled_and_the_slides_get_the_coefficient_of_least_squares()
    {
        // The outcome is 10 + 2 x - 3 g, where the slides' score x and the grade g are uncorrelated. So the grade explains 9 of 13 parts.
        var protocol = Create(new RegressionTask("y"));
        var truths = Enumerable.Range(0, 40).Select(i => (Id: $"{i}", X: (i % 2 * 2) - 1f, G: (i / 2 % 2 * 2) - 1.0)).ToList();
        var rows = truths.Select(one => ToRow(protocol, one.Id, (float)(10 + (2 * one.X) - (3 * one.G)), 10 + (2 * one.X)));

        var found = Compare(protocol, rows, truths.Select(one => (one.Id, 100 * one.G)));

        Assert.True(found.IsReversed);
        Assert.Equal((4.0 / 13) - (9.0 / 13), found.Difference!.Mean, 1e-5);
        Assert.Equal(2 * Math.Sqrt(40.0 / 39), found.SlideCoefficient!.Mean, 1e-5);
    }

    [Theory]
    [InlineData(ModelAuc - Margin)]
    [InlineData(ModelAuc + Margin)]
    [Trait("Tier", "long")]
    public void At_a_margin_they_are_called_equivalent_no_more_often_than_chance_allows(double rivalAuc)
    {
        var share = Share(Enumerable.Range(0, Draws).Select(draw => Draw(draw, rivalAuc)), VerdictKind.Equivalent);

        output.WriteLine($"Equivalent at an AUC of {rivalAuc}: {share}");
        Assert.InRange(share, 0, MaxFalseShare);
    }

    [Fact]
    [Trait("Tier", "long")]
    public void An_equally_good_rival_is_mostly_called_equivalent_and_seldom_better_or_worse()
    {
        var found = Enumerable.Range(0, Draws).Select(draw => Draw(draw, ModelAuc)).ToList();

        double[] shares = [Share(found, VerdictKind.Equivalent), Share(found, VerdictKind.Better), Share(found, VerdictKind.Worse)];

        output.WriteLine($"Equivalent, better, worse: {string.Join(' ', shares)}");
        Assert.InRange(shares[0], 0.5, 1);
        Assert.All(shares[1..], share => Assert.InRange(share, 0, MaxFalseShare));
    }

    [Fact]
    [Trait("Tier", "long")]
    public void Slides_that_only_mirror_a_rival_add_no_more_often_than_chance_allows()
    {
        var found = Enumerable.Range(0, Draws).Select(DrawMirror).ToList();

        var share = found.Average(one => one.SlideCoefficient?.Low > 0 ? 1 : 0);

        output.WriteLine($"The slides add: {share}");
        Assert.Contains(found, one => one.SlideCoefficient is not null);
        Assert.InRange(share, 0, MaxFalseShare);
    }

    /// <summary>A single split has no doubled variance, so made-up predictions test the rule at its own level.</summary>
    private static StudyProtocol Create(TaskSpec task) => ExampleStudies.Protocol(task) with
    {
        Inputs = new InputSpec { Bags = new BagInput { Dimension = 4 } },
        Split = new SeededSplit(0.3),
    };

    private static double Share(IEnumerable<RivalFindings> found, VerdictKind verdict) =>
        found.Average(one => RivalAnswer.Decide(one.Difference!, Margin) == verdict ? 1 : 0);

    private static PredictionRow ToRow(StudyProtocol protocol, string id, float outcome, float score) =>
        new(id, protocol.MainSites[0], PredictionTable.Test, outcome, null, [score]);

    private static RivalFindings Compare(StudyProtocol protocol, IEnumerable<PredictionRow> rows,
        IEnumerable<(string Id, double Value)> rival)
    {
        var column = new RivalColumn("score", IsLater: false, rival.ToImmutableSortedDictionary(one => one.Id, one => one.Value));
        return RivalComparer.Compare(protocol, new PredictionTable(ArmNames.Federated, "fedavg", Seed: 1, [.. rows]), column);
    }

    /// <summary>A third of 360 patients are positive. For normal scores, the classes lie √2 Φ⁻¹(AUC) apart.</summary>
    private static RivalFindings Draw(int draw, double rivalAuc)
    {
        var random = new RandomStream((ulong)draw, "", "rival", 0);
        var rows = new List<PredictionRow>();
        var rival = new List<(string, double)>();
        for (var patient = 0; patient < 360; patient++)
        {
            var outcome = Convert.ToInt32(patient % 3 == 0);
            var common = Math.Sqrt(Shared) * random.NextGaussian();
            double Score(double auc) =>
                (outcome * Math.Sqrt(2) * Normal.InvCDF(0, 1, auc)) + common + (Math.Sqrt(1 - Shared) * random.NextGaussian());

            rows.Add(ToRow(Binary, $"{patient}", outcome, (float)ScoreBins.ToProbability(Score(ModelAuc))));
            rival.Add(($"{patient}", Score(rivalAuc)));
        }

        return Compare(Binary with { Inputs = new InputSpec() }, rows, rival);
    }

    /// <summary>The rival is the exponential of the true risk, which the slides show with an error.</summary>
    private static RivalFindings DrawMirror(int draw)
    {
        var random = new RandomStream((ulong)draw, "", "mirror", 0);
        var rows = new List<PredictionRow>();
        var rival = new List<(string, double)>();
        for (var patient = 0; patient < 120; patient++)
        {
            var risk = random.NextGaussian();
            var outcome = Convert.ToInt32(random.NextDouble() < ScoreBins.ToProbability(1.2 * risk));
            rows.Add(ToRow(Binary, $"{patient}", outcome, (float)ScoreBins.ToProbability(risk + (0.5 * random.NextGaussian()))));
            rival.Add(($"{patient}", Math.Exp(risk)));
        }

        return Compare(Binary, rows, rival);
    }
}
