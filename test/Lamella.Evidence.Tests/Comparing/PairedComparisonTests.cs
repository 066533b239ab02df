namespace Lamella.Evidence.Tests;

/// <summary>Made-up studies of two encoders on the same patients, each with a cross-validated linear discriminant.</summary>
public sealed class PairedComparisonTests : FolderTests
{
    private const int Draws = 1000, Folds = 5, Features = 16;

    /// <summary>The correlation of the two encoders' features of a patient, given her outcome.</summary>
    private const double Shared = 0.7;

    private static readonly StudyProtocol Protocol = ExampleStudies.Protocol(new BinaryTask("y", "yes")) with
    {
        Split = new CrossValidation { Folds = Folds },
    };

    /// <summary>The signal is the distance between the classes, in standard deviations.</summary>
    [Theory]
    [InlineData(60, 0.0, 0.0)]
    [InlineData(60, 1.5, 1.5)]
    [InlineData(60, 3.0, 3.0)]
    [InlineData(150, 0.0, 0.0, Explicit = true)]
    [InlineData(150, 1.5, 1.5, Explicit = true)]
    [InlineData(300, 1.0, 1.0, Explicit = true)]
    [Trait("Tier", "long")]
    public void Equal_encoders_are_not_told_apart_significantly_more_than_once_in_twenty(int patients, double first, double second)
    {
        // The upper end of a one-sided 95 % range for the share among the draws, if the true one is 5 %.
        var limit = 0.05 + (1.645 * Math.Sqrt(0.05 * 0.95 / Draws));

        Assert.InRange(MeasureAlarms(patients, first, second).Paired, 0, limit);
    }

    [Theory]
    [InlineData(60, 1.0, 1.5)]
    [InlineData(150, 1.0, 1.5, Explicit = true)]
    [InlineData(300, 1.0, 1.5, Explicit = true)]
    [Trait("Tier", "long")]
    public void Pairing_finds_a_better_encoder_more_often(int patients, double first, double second)
    {
        var (paired, unpaired) = MeasureAlarms(patients, first, second);

        Assert.True(paired > 2 * unpaired);
    }

    [Fact]
    public void The_same_patients_are_paired_whatever_their_order()
    {
        var (first, second) = Draw(patients: 200, 0.5, 1.5, draw: 1);

        var inOrder = Subtract(first, second);
        var reversed = Subtract(first, [.. second.AsEnumerable().Reverse()]);

        Assert.Contains("by more than chance", inOrder.Describe("it"));
        Assert.EndsWith("paired on 200 patients.", inOrder.Describe("it"));
        Assert.Equal(inOrder.Range!.Value.Low, reversed.Range!.Value.Low, 1e-9);
    }

    [Fact]
    public void Equal_ids_with_other_outcomes_and_few_common_patients_are_not_paired()
    {
        var (first, second) = Draw(patients: 50, 1, 1, draw: 1);

        Assert.Equal(45, Subtract(first, second[5..]).PairedPatients);
        Assert.EndsWith("paired on 20 patients whom both have tested.", Subtract(first, second[30..]).Describe("it"));
        Assert.Null(Subtract(first, second[31..]).PairedPatients);
        Assert.Null(Subtract(first, second.ConvertAll(row => row with { Outcome = 1 - row.Outcome })).PairedPatients);
    }

    /// <summary>A third of the patients are positive.</summary>
    private static (List<PredictionRow> First, List<PredictionRow> Second) Draw(int patients, double first, double second, int draw)
    {
        var random = new RandomStream((ulong)draw, "encoders", Purposes.Synthetic, step: 0);
        var outcomes = Enumerable.Range(0, patients).Select(patient => patient % 3 == 0 ? 1f : 0).ToList();
        var common = outcomes.ConvertAll(_ => Enumerable.Range(0, Features).Select(_ => random.NextGaussian()).ToList());
        return (CrossValidate(Encode(first), outcomes), CrossValidate(Encode(second), outcomes));

        List<double[]> Encode(double signal) => [.. common.Select((values, patient) => Mix(values, signal * outcomes[patient]))];

        double[] Mix(List<double> values, double shift)
        {
            double[] mixed = [.. values.Select(value => (Math.Sqrt(Shared) * value) + (Math.Sqrt(1 - Shared) * random.NextGaussian()))];
            mixed[0] += shift;
            return mixed;
        }
    }

    /// <summary>For independent features, the linear discriminant is the difference of the classes' means.</summary>
    private static List<PredictionRow> CrossValidate(List<double[]> features, List<float> outcomes)
    {
        var models = Enumerable.Range(0, Folds).Select(Fit).ToList();
        return [.. features.Select(Predict)];

        double[] Fit(int fold)
        {
            var classes = Enumerable.Range(0, features.Count).Where(patient => patient % Folds != fold).ToLookup(i => outcomes[i]);
            double Average(float outcome, int feature) => classes[outcome].Average(patient => features[patient][feature]);
            return [.. Enumerable.Range(0, Features).Select(feature => Average(1, feature) - Average(0, feature))];
        }

        PredictionRow Predict(double[] values, int patient)
        {
            var risk = 1 / (1 + Math.Exp(-NewtonStep.Dot(models[patient % Folds], values)));
            return new PredictionRow($"P{patient}", Protocol.MainSites[0], PredictionTable.Test, outcomes[patient], null, [(float)risk]);
        }
    }

    /// <summary>Gives a study the figure that its report has.</summary>
    private static ComparedFigure Describe(List<PredictionRow> rows, string? folder)
    {
        var factor = Estimate.GetVarianceFactor(Protocol, PatientGroup.Development);
        var auc = PatientMetric.Measure(Protocol.Task, PredictionTable.Score(rows))! with { VarianceFactor = factor };
        var range = auc.GetMetricInterval();
        var figure = new ReportedFigure(FigureKind.Overall, "") { Value = auc.Value, Low = range.Low, High = range.High };
        var study = new ComparedStudy("study", Protocol, MetricNames.Auc, [new ComparedModel(null, "", [figure])]) { Folder = folder };
        return new ComparedFigure(study, figure);
    }

    /// <summary>Gets the shares of the draws in which either encoder is called better.</summary>
    private (double Paired, double Unpaired) MeasureAlarms(int patients, double first, double second)
    {
        var studies = Enumerable.Range(1, Draws).Select(draw => Draw(patients, first, second, draw)).ToList();
        var paired = studies.ConvertAll(both => Subtract(both.First, both.Second));
        var unpaired = studies.ConvertAll(both => StudyDifference.Between(Describe(both.First, null), Describe(both.Second, null), 1)!);
        double GetShare(List<StudyDifference> differences) => differences.Count(one => one.ExceedsChance) / (double)Draws;

        Assert.All(paired, difference => Assert.Equal(patients, difference.PairedPatients));
        TestContext.Current.TestOutputHelper!.WriteLine($"{patients} patients, signals {first} and {second}: "
            + $"gain {paired.Average(one => one.Value):0.000}, paired {GetShare(paired):P1}, unpaired {GetShare(unpaired):P1}");
        return (GetShare(paired), GetShare(unpaired));
    }

    private StudyDifference Subtract(List<PredictionRow> first, List<PredictionRow> second) =>
        StudyDifference.Between(Store("first", first), Store("second", second), count: 1)!;

    private ComparedFigure Store(string name, List<PredictionRow> rows)
    {
        var folder = Directory.CreateDirectory(PathOf(name, PredictionsCsv.FolderName)).FullName;
        var table = new PredictionTable(ArmNames.Federated, Protocol.Strategies[0].Name, Protocol.Seeds.Min(), [.. rows]);
        PredictionsCsv.Write(folder, table, Protocol.Task);
        return Describe(rows, PathOf(name));
    }
}
