namespace Lamella.Federation;

/// <summary>
/// Calibrates a released model: each raw output becomes <c>Factor * output + shift</c>. The raw outputs are log odds, log hazards or the
/// predicted number.
/// </summary>
/// <param name="Shifts">One for each output.</param>
internal sealed record Rescaling(double Factor, ImmutableArray<double> Shifts)
{
    /// <summary>The standard deviation of the normal prior on the logarithm of the factor (docs/results.md).</summary>
    public const double PriorSpread = 0.25;

    private const double MinFactor = 0.25, MaxFactor = 4;

    /// <summary>Gets whether a study rescales a model. Only its last layer can carry the factor, and only absolute risks need it.</summary>
    public static bool AppliesTo(StudyProtocol model) =>
        model is { Split: CrossValidation, HasRetiredTotals: false, Task: not SurvivalTask { TypicalTime: null } }
        && model.Model is { EndsInBlocks: false } or { Blocks: [.., LinearBlock] };

    /// <summary>Shrinks the logarithm of a measured slope towards 0, the more the less certain it is. The slope may be negative.</summary>
    public static double Shrink(double slope, double variance, double priorSpread)
    {
        const int Steps = 1000;
        var factors = Enumerable.Range(0, Steps + 1).Select(step => MinFactor * Math.Pow(MaxFactor / MinFactor, (double)step / Steps));

        // The mode of the posterior, with a normal likelihood for the slope.
        return factors.MinBy(factor => (Math.Pow(factor - slope, 2) / variance) + Math.Pow(Math.Log(factor) / priorSpread, 2));
    }

    /// <summary>Rescales the cut-offs of a survival model's risk groups.</summary>
    public ImmutableArray<double> ApplyToCuts(ImmutableArray<double> cuts) => [.. cuts.Select(cut => Math.Round(Apply(cut, 0), 6))];

    /// <summary>Rescales scores, [patients, outputs]. Those of classes are probabilities.</summary>
    public float[] Apply(TaskSpec task, IEnumerable<float> scores) => task switch
    {
        BinaryTask => [.. scores.Select(score => (float)ScoreBins.ToProbability(Apply(ScoreBins.ToLogit(score), 0)))],
        MulticlassTask => [.. scores.Chunk(task.Outputs).SelectMany(ApplyToClasses)],
        SurvivalTask or RegressionTask => [.. scores.Select(score => (float)Apply(score, 0))],
    };

    public SeedScores Apply(TaskSpec task, SeedScores tested)
    {
        var scored = tested.Scored;
        var after = new ScoredPatients(scored.Outcome, Apply(task, scored.Scores), scored.Outputs, scored.Time) { Groups = scored.Groups };
        return tested with { Scored = after };
    }

    /// <summary>
    /// Gets the weights of a finished model that give the rescaled outputs. It averages its members before any probability.
    /// </summary>
    public float[] ApplyToWeights(ModelShape shape, float[] weights)
    {
        var headCount = shape.Heads.TotalCount;
        var heads = weights[..headCount].Chunk(shape.Manifest.TotalCount).SelectMany(member => ApplyToMember(shape, member));
        return [.. heads, .. shape.Regression is { } regression ? ApplyToWeights(regression, weights[headCount..]) : []];
    }

    private double Apply(double output, int place) => (Factor * output) + Shifts[place];

    private IEnumerable<float> ApplyToClasses(float[] probabilities)
    {
        var odds = probabilities.Select((probability, place) => Math.Exp(Apply(Math.Log(probability), place))).ToList();
        return odds.Select(value => (float)(value / odds.Sum()));
    }

    private float[] ApplyToMember(ModelShape shape, float[] member)
    {
        foreach (var (parameter, offset) in shape.Manifest.Parameters.Zip(shape.Manifest.Offsets))
        {
            var values = member.AsSpan(offset, parameter.Count);
            var isBias = parameter.Name == $"{shape.OutputLayer}.bias";
            if (!isBias && parameter.Name != $"{shape.OutputLayer}.weight" && parameter.Name != ModelShape.LateFusionWeight)
                continue;
            for (var i = 0; i < values.Length; i++)
                values[i] = (float)(isBias ? Apply(values[i], i) : Factor * values[i]);
        }

        return member;
    }
}
