namespace Lamella.Federation;

/// <summary>
/// Lists the sums of a private fit. Round 1 counts the outcomes. The first rounds fit a score to the slides and one to the table, and the
/// last ones weigh and calibrate these scores. The result is an ordinary model on unscaled features.
/// </summary>
internal sealed class PrivateSchedule
{
    private const double CombinationShare = 0.04, ClinicalShare = 0.01, MirrorShare = 0.03;

    /// <summary>Beside slides, a table of k columns gets k / (k + 24) of the blocks' cost, and at most half.</summary>
    private const double ColumnsOfHalf = 24;

    private readonly int width;
    private readonly Range attentionWeights;
    private readonly Range lastLayer;

    public PrivateSchedule(StudyProtocol model)
    {
        var layout = new StateLayout();
        var features = model.Inputs.Bags?.Dimension ?? 0;
        var isNetwork = IsNetwork(model.Model);
        width = features + CovariateLayout.Columns(model).Length;
        attentionWeights = layout.Reserve(isNetwork ? features : 0);
        lastLayer = layout.Reserve(model.Task.Outputs * (width + 1));
        Outcome = PrivateOutcome.Create(model, layout);

        var inputs = InputBlock.List(model);
        var tablePart = Math.Min(0.5, inputs[^1].Width / (inputs[^1].Width + ColumnsOfHalf));
        double[] parts = inputs.Count == 1 ? [1] : [1 - tablePart, tablePart];
        Blocks = [.. inputs.Zip(parts, CreateBlock)];
        Model = new ScoreCombination(Blocks, Outcome, layout);
        Clinical = Blocks.Length > 1 ? new ScoreCombination([Blocks[^1]], Outcome, layout) : null;
        if (Blocks is [var slides, BlockFit table] && PrivateReports.HasDetails(model))
            Mirror = new PrivateMirror(slides, table, model.Inputs.Clinical.Length, Outcome, layout);

        var combining = CountRounds(model.Model) - ScoreCombination.Steps + 1;
        List<FitSum> sums = [Outcome.Declare(), .. Blocks.SelectMany(block => block.Declare())];
        sums.AddRange(Model.Declare(combining, CombinationShare));
        sums.AddRange(Clinical?.Declare(combining, ClinicalShare) ?? []);
        sums.AddRange(Mirror?.Declare(combining, MirrorShare) ?? []);
        var shares = sums.Sum(sum => sum.Share);
        Sums = [.. sums.OrderBy(sum => sum.Round).Select(sum => sum with { Share = sum.Share / shares })];

        // A round's file is as long as the state.
        var longestRound = sums.GroupBy(sum => sum.Round).Max(round => round.Sum(sum => sum.Cells));
        StateSize = Math.Max(layout.Size, longestRound);

        IScoreBlock CreateBlock(InputBlock input, double part) => isNetwork && !input.IsTable
            ? new AttentionFit(features, part, Outcome, layout)
            : new BlockFit(input, part, Outcome, layout);
    }

    /// <summary>Gets the sums in the order in which they are applied. Their shares add up to 1.</summary>
    public ImmutableArray<FitSum> Sums { get; }

    public int Rounds => Sums[^1].Round;

    public int StateSize { get; }

    public ImmutableArray<IScoreBlock> Blocks { get; }

    public PrivateOutcome Outcome { get; }

    public ScoreCombination Model { get; }

    /// <summary>Gets the model on the table alone; null unless the study has both slides and a table.</summary>
    public ScoreCombination? Clinical { get; }

    /// <summary>Gets what the table predicts of the slides' score; null unless held-out patients test whether the slides add.</summary>
    public PrivateMirror? Mirror { get; }

    /// <summary>Gets whether a head is the one network that can be trained privately.</summary>
    public static bool IsNetwork(ModelSpec head) => head is { Blocks: [LinearAttentionBlock], EndsInBlocks: false };

    public static int CountRounds(ModelSpec head) =>
        (IsNetwork(head) ? AttentionFit.LastRound : BlockFit.ScaleRound) + ScoreCombination.Steps;

    /// <summary>Writes the model at the start of the state: any attention, the weights [outputs, inputs], and the biases.</summary>
    public void WriteModel(double[] state)
    {
        if (Blocks[0] is AttentionFit network)
            network.ReadAttention(state).CopyTo(state.AsSpan(attentionWeights));

        var layer = state.AsSpan(lastLayer);
        for (var output = 0; output < Outcome.Outputs; output++)
        {
            var coefficients = new double[width];
            var bias = Model.AddCoefficients(state, output, coefficients);
            Vectors.Multiply(coefficients, Outcome.Unit).CopyTo(layer[(output * width)..]);
            layer[(Outcome.Outputs * width) + output] = Outcome.ToOutput(bias);
        }
    }
}
