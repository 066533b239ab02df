namespace Lamella.Worker.Tests;

/// <summary>ONNX Runtime predicts what the trainer predicts, for bags of 1 to 1,000 tiles.</summary>
public class OnnxModelTests
{
    private const int Features = 6;

    private static readonly TaskSpec[] Tasks =
        [new BinaryTask("y", "yes"), new MulticlassTask("y", ["a", "b", "c"]), new SurvivalTask("time", "event"), new RegressionTask("y")];

    /// <summary>Blocks that no preset has, or not in this way.</summary>
    private static readonly Dictionary<string, ImmutableArray<Block>> Composed = new()
    {
        ["tanh and maximum"] = [new LinearBlock(5), new ActivationBlock(ActivationKind.Tanh), new PoolBlock(PoolKind.Max)],
        ["leaky ReLU"] = [new LinearBlock(5), new ActivationBlock(ActivationKind.LeakyRelu), new PoolBlock(PoolKind.Mean)],
        ["gelu and norm"] = [new ActivationBlock(ActivationKind.Gelu), new LayerNormBlock(), new GatedAttentionBlock(4, Gated: false)],
        ["highest only"] = [new TopBottomBlock(3, 0), new PoolBlock(PoolKind.Flatten)],
        ["selected rows attend"] = [new TopBottomBlock(4, 3), new NystromAttentionBlock(2, 4), new GatedAttentionBlock(4)],
        ["positions without token"] = [new PositionConvolutionBlock(), new SelfAttentionBlock(3, 0.1), new PoolBlock(PoolKind.Mean)],
        ["dropout of a vector"] = [new PoolBlock(PoolKind.Mean), new DropoutBlock(0.5), new FeedForwardBlock(7, 0.5)],
    };

    public static TheoryData<string> Heads => [.. HeadPresets.Names, .. Composed.Keys];

    [Theory]
    [MemberData(nameof(Heads))]
    [Trait("Tier", "long")]
    public void Both_predict_the_same(string head)
    {
        var model = Composed.TryGetValue(head, out var blocks) ? new ModelSpec { Head = "composed", Blocks = blocks } : Small(head);
        var studies = (from task in Tasks from inputs in AllInputs() select StudyOf(model, inputs, task)).Where(IsValid).ToList();
        Assert.NotEmpty(studies);
        Assert.All(studies, study => Check(study));
    }

    [Fact]
    public void Every_kind_of_block_is_tested()
    {
        var tested = Composed.Values.SelectMany(b => b).Concat(HeadPresets.Names.SelectMany(name => Small(name).Blocks));
        Assert.Equal(typeof(Block).Assembly.GetTypes().Where(t => t.IsSubclassOf(typeof(Block))).Select(t => t.Name).Order(),
            tested.Select(b => b.GetType().Name).Distinct().Order());
    }

    [Fact]
    public void Numbers_are_entered_as_measured_and_a_missing_one_is_the_mean()
    {
        var study = StudyOf(HeadPresets.Create("logistic"),
            new InputSpec { Clinical = ["grade", "age"], Standardise = Standardisation.Federated }, Tasks[0]);
        using var file = new MemoryStream();
        OnnxModel.Write(file, study, [1, 2, 3, 0.5f], new InputScales(new Standardiser([60], [10]), null));
        using var predictor = new OnnxPredictor(file.ToArray());
        float LogitOf(params float[] patient) =>
            predictor.Predict(new Dictionary<string, float[]> { [OnnxModel.Covariates] = patient })[OnnxModel.Output].Single();
        Assert.Equal(1 + (3 * 1.5f) + 0.5f, LogitOf(1, 0, 75), 1e-6f);
        Assert.Equal(2.5f, LogitOf(0, 1, float.NaN), 1e-6f);
    }

    [Fact]
    public void A_file_with_other_weights_is_refused()
    {
        var study = StudyOf(Small("deepmil"), new InputSpec { Bags = new BagInput { Dimension = Features } }, Tasks[0]);
        Assert.ThrowsCode(ErrorCodes.ExportDiffers, () => Check(study, otherSeed: 2));
    }

    [Fact]
    public void A_comparison_of_no_patients_does_not_pass()
    {
        var study = StudyOf(Small("deepmil"), new InputSpec { Bags = new BagInput { Dimension = Features } }, Tasks[0]);
        Assert.ThrowsCode(ErrorCodes.ExportDiffers, () => Check(study, patients: []));
    }

    [Fact]
    public void A_study_that_scales_its_inputs_needs_the_scale()
    {
        var study = StudyOf(Small("deepmil"),
            new InputSpec { Bags = new BagInput { Dimension = Features, Standardise = Standardisation.Site } }, Tasks[0]);
        var weights = UpdateLayout.ShapeOf(study).Manifest.InitialWeights(1);
        Assert.Throws<ArgumentException>(() => OnnxModel.Write(Stream.Null, study, weights, new InputScales(null, null)));
        Assert.ThrowsCode(ErrorCodes.ManifestMismatch, () => OnnxModel.Write(Stream.Null, study, weights.AsSpan(1), ScalesOf(study)));
    }

    private static void Check(StudyProtocol study, ulong otherSeed = 1, Example[]? patients = null)
    {
        var manifest = UpdateLayout.ShapeOf(study).Manifest;
        var scales = ScalesOf(study);
        using var file = new MemoryStream();
        OnnxModel.Write(file, study, manifest.InitialWeights(1), scales);
        OnnxCheck.Compare(file.ToArray(), study, manifest.InitialWeights(otherSeed), scales, patients);
    }

    /// <summary>Clinical values, tiles, tiles with each set of statistics, and slide embeddings, alone and fused.</summary>
    private static IEnumerable<InputSpec> AllInputs()
    {
        ImmutableArray<string> clinical = ["grade", "age"];
        yield return new InputSpec { Clinical = clinical, Standardise = Standardisation.Federated };
        var tiles = new BagInput { Dimension = Features };
        foreach (var bags in new[]
        {
            tiles with { Standardise = Standardisation.Federated }, tiles with { Kind = BagKind.Slide },
            tiles with { Pool = [TileStatistic.Quartiles] },
            tiles with
            {
                Pool = [TileStatistic.Share, TileStatistic.Max, TileStatistic.Mean, TileStatistic.Quartiles, TileStatistic.Spread],
                Standardise = Standardisation.Federated,
            },
        })
        {
            yield return new InputSpec { Bags = bags };
            yield return new InputSpec { Bags = bags, Clinical = clinical, Fusion = Fusion.Early };
            yield return new InputSpec { Bags = bags, Clinical = clinical, Fusion = Fusion.Late };
        }
    }

    private static StudyProtocol StudyOf(ModelSpec model, InputSpec inputs, TaskSpec task) => SampleStudy.Of("onnx", [new SiteId("a")]) with
    {
        Model = model,
        Inputs = inputs,
        Task = task,
        Dictionary =
        [
            new Variable { Name = "grade", Type = VariableType.Code, Codes = ["low", "high"], KnownAt = KnownAt.Diagnosis },
            new Variable { Name = "age", Type = VariableType.Number, KnownAt = KnownAt.Diagnosis },
        ],
    };

    private static bool IsValid(StudyProtocol study) =>
        ModelShape.Check(study.Model, study.Inputs, study.Task, CovariateLayout.Columns(study).Length).IsEmpty;

    private static InputScales ScalesOf(StudyProtocol study)
    {
        Standardiser Scale(int columns) => new([.. Enumerable.Range(0, columns).Select(c => (c % 5) - 2.0)],
            [.. Enumerable.Range(0, columns).Select(c => 0.5 + (c % 3))]);
        return new(study.Inputs.Standardise == Standardisation.None ? null : Scale(1),
            study.Inputs.Bags is { Standardise: not null } bags ? Scale(bags.SummedWidth) : null);
    }

    /// <summary>Gets a preset with small layers, so that bags are larger and smaller than what it selects.</summary>
    private static ModelSpec Small(string name)
    {
        int? Option(string option, int value) => HeadPresets.OptionsOf(name).Contains(option) ? value : null;
        return HeadPresets.Create(name, new HeadOptions
        {
            Width = Option(nameof(HeadOptions.Width), 12),
            Heads = Option(nameof(HeadOptions.Heads), 2),
            Landmarks = Option(nameof(HeadOptions.Landmarks), 8),
        });
    }
}
