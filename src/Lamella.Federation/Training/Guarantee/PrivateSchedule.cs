namespace Lamella.Federation;

/// <summary>
/// Lists the sums of a private regression. Round 1 counts the outcomes. Rounds 1 to 5 fit a score to the slides and one to the table, and
/// the others weigh and calibrate these scores. The result is an ordinary linear model on unscaled features.
/// </summary>
internal sealed class PrivateSchedule
{
    private const double CombinationShare = 0.04, ClinicalShare = 0.01;

    /// <summary>Beside slides, a table of k columns gets k / (k + 24) of the blocks' cost, and at most half.</summary>
    private const double ColumnsOfHalf = 24;

    private readonly int width;
    private readonly Range modelWeights;

    public PrivateSchedule(StudyProtocol model)
    {
        var layout = new StateLayout();
        width = (model.Inputs.Bags?.Dimension ?? 0) + CovariateLayout.Columns(model).Length;
        modelWeights = layout.Reserve(model.Task.Outputs * (width + 1));
        Outcome = PrivateOutcome.Create(model, layout);

        var inputs = InputBlock.List(model);
        var tablePart = Math.Min(0.5, inputs[^1].Width / (inputs[^1].Width + ColumnsOfHalf));
        double[] parts = inputs.Count == 1 ? [1] : [1 - tablePart, tablePart];
        Blocks = [.. inputs.Zip(parts, (input, part) => new BlockFit(input, part, Outcome, layout))];
        Model = new ScoreCombination(Blocks, Outcome, layout);
        Clinical = Blocks.Length > 1 ? new ScoreCombination([Blocks[^1]], Outcome, layout) : null;

        List<FitSum> sums = [Outcome.Declare(), .. Blocks.SelectMany(block => block.Declare()), .. Model.Declare(CombinationShare)];
        sums.AddRange(Clinical?.Declare(ClinicalShare) ?? []);
        var shares = sums.Sum(sum => sum.Share);
        Sums = [.. sums.OrderBy(sum => sum.Round).Select(sum => sum with { Share = sum.Share / shares })];

        // A round's file is as long as the state.
        var longestRound = sums.GroupBy(sum => sum.Round).Max(round => round.Sum(sum => sum.Cells));
        StateSize = Math.Max(layout.Size, longestRound);
    }

    /// <summary>Gets the sums in the order in which they are applied. Their shares add up to 1.</summary>
    public ImmutableArray<FitSum> Sums { get; }

    public int StateSize { get; }

    public ImmutableArray<BlockFit> Blocks { get; }

    public PrivateOutcome Outcome { get; }

    public ScoreCombination Model { get; }

    /// <summary>Gets the model on the table alone; null unless the study has both slides and a table.</summary>
    public ScoreCombination? Clinical { get; }

    /// <summary>Writes the finished model at the start of the state: its weights [outputs, inputs], and then its biases.</summary>
    public void WriteModel(double[] state)
    {
        var model = state.AsSpan(modelWeights);
        for (var output = 0; output < Outcome.Outputs; output++)
        {
            var coefficients = new double[width];
            var bias = Model.AddCoefficients(state, output, coefficients);
            Vectors.Multiply(coefficients, Outcome.Unit).CopyTo(model[(output * width)..]);
            model[(Outcome.Outputs * width) + output] = Outcome.ToOutput(bias);
        }
    }
}
