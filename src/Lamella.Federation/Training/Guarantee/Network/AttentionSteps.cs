namespace Lamella.Federation;

/// <summary>
/// Trains a linear attention and a linear score on the tiles in a <see cref="TileSpace"/>, by noisy gradient descent with momentum.
/// Every patient is in every step. The weights are those of each output's score, then those of the attention, and then the biases.
/// </summary>
internal sealed class AttentionSteps(int dimension, TileSpace space, PrivateOutcome outcome, StateLayout layout)
{
    public const int Steps = 40, LastRound = TileSpace.LastRound + Steps;

    /// <summary>A patient's gradient is multiplied by the gain, and then shortened to the clip.</summary>
    private const double Gain = 1.5, Clip = 0.25;

    /// <summary>The rate is 1 over the sum of the penalty and the patients in this unit.</summary>
    private const double PatientsPerRate = 80, Penalty = 0.2;

    private const double Momentum = 0.5;

    /// <summary>The attention learns at most so much faster than the scores, and reaches its speed after so many steps.</summary>
    private const double MaxAttentionSpeed = 2, WarmingSteps = 12;

    /// <summary>The most that noise may add to the standard deviation of a patient's logits.</summary>
    private const double MaxLogitNoise = 0.8;

    /// <summary>The constant input of a bias, and the bias's rate times the patients.</summary>
    private const double BiasInput = 0.1, BiasRate = 100;

    /// <summary>The most tiles of a patient that a step reads, and that are compared with each other for the start.</summary>
    private const int TilesPerStep = 512, ComparedTiles = 256;

    /// <summary>The share of the start, and the standard deviation of the logits within a patient that it gives.</summary>
    private const double StartShare = 0.05, StartDeviation = 0.4;

    /// <summary>Real features vary in about so many independent directions. It is chosen for the calibration on unseen patients.</summary>
    private const double UsualDirections = 60;

    private const string StartWords = "where the attention starts";

    private readonly Range weights = layout.Reserve(((outcome.Outputs + 1) * dimension) + outcome.Outputs);
    private readonly Range velocity = layout.Reserve(((outcome.Outputs + 1) * dimension) + outcome.Outputs);
    private readonly Range averaged = layout.Reserve(((outcome.Outputs + 1) * dimension) + outcome.Outputs);

    private int AttentionStart => outcome.Outputs * dimension;

    private int BiasStart => AttentionStart + dimension;

    /// <summary>
    /// Declares a start towards unusual tiles. At zero weights the attention has no gradient, and a pattern in a few tiles hardly shows in
    /// their mean.
    /// </summary>
    public IEnumerable<FitSum> DeclareStart()
    {
        yield return new FitSum(Round: 1, dimension, StartShare, StartWords)
        {
            Open = _ => patient =>
            {
                using var sample = patient.Tiles!.Sample(ComparedTiles, turn: 0);
                return sample.FindUnusual();
            },
            Apply = (state, total) => Vectors.ToUnit(total.Cells).CopyTo(GetAttention(state)),
        };

        // That is the deviation along a random direction, if tiles lie about 0.5 from their mean.
        var guess = 0.5 / Math.Sqrt(Math.Min(dimension, UsualDirections));
        yield return new FitSum(TileSpace.LastRound, Cells: 1, TileSpace.SizeShare, StartWords)
        {
            Open = state =>
            {
                var direction = space.Shorten(state, GetAttention(state));
                return patient => patient.Tiles!.Count > 1 ? NoisySize.Encode(GetDeviation(patient.Tiles, direction), guess) : [0];
            },
            Apply = (state, total) =>
            {
                var deviation = NoisySize.Read(total, outcome.CountPatients(state), guess) / space.GetScale(state);
                Vectors.Multiply(GetAttention(state), StartDeviation / deviation).CopyTo(GetAttention(state));
            },
        };
    }

    /// <param name="share">What all steps cost together.</param>
    public IEnumerable<FitSum> DeclareSteps(double share) => Enumerable.Range(1, Steps).Select(step =>
        new FitSum(TileSpace.LastRound + step, BiasStart + outcome.Outputs, share / Steps, "the gradient of the network")
        {
            Open = state => OpenGradient(state, step),
            Apply = (state, total) => Step(state, total, step),
        });

    /// <summary>Gets the attention as weights of tiles with length 1.</summary>
    public double[] ReadAttention(double[] state) => space.Map(state, GetAttention(state));

    /// <summary>Gets the weights of z in an output's score.</summary>
    public ReadOnlySpan<double> GetScoreWeights(double[] state, int output) => state.AsSpan(weights).Slice(output * dimension, dimension);

    /// <summary>Gets each output's score for a patient's pooled z, with its bias.</summary>
    public double[] Score(double[] state, double[] z) => [.. Enumerable.Range(0, outcome.Outputs)
        .Select(output => Vectors.Dot(GetScoreWeights(state, output), z) + GetBias(state, output))];

    public double GetBias(double[] state, int output) => BiasInput * state.AsSpan(weights)[BiasStart + output];

    /// <summary>
    /// Estimates what a training patient's own gradients have added to her scores. They moved the weights along her z, until the other
    /// patients pulled back.
    /// </summary>
    public double[] EstimateOwnPart(double[] state, FitPatient patient, double[] z)
    {
        var length = Vectors.GetLength(z);
        var residuals = outcome.GetBalancedResiduals(state, patient, Score(state, z));
        var pull = Vectors.Multiply(Vectors.Clip(Vectors.Multiply(residuals, Gain * length / Clip)), Clip);

        // The averaged weights have taken three quarters of the steps. A balanced loss has the curvature 1/4.
        var reach = 0.75 * Steps * GetRate(state);
        var curvature = Clip * outcome.CountPatients(state) / 4 / Math.Min(dimension, UsualDirections);
        return Vectors.Multiply(pull, length / ((1 / reach) + Penalty + curvature));
    }

    private static double GetDeviation(UnitTiles tiles, double[] direction)
    {
        using var sample = tiles.Sample(TilesPerStep, turn: 0);
        var logits = sample.Project(direction);
        var mean = logits.Average();
        return Math.Sqrt(logits.Average(logit => Math.Pow(logit - mean, 2)));
    }

    private static double[] Softmax(double[] logits)
    {
        var highest = logits.Max();
        var powers = Array.ConvertAll(logits, logit => Math.Exp(logit - highest));
        return Vectors.Multiply(powers, 1 / powers.Sum());
    }

    private Func<FitPatient, double[]> OpenGradient(double[] state, int step)
    {
        var attention = ReadAttention(state);
        var ofTiles = Enumerable.Range(0, outcome.Outputs).Select(output => space.Map(state, GetScoreWeights(state, output))).ToList();
        return patient =>
        {
            using var sample = patient.Tiles!.Sample(TilesPerStep, step);
            var shares = Softmax(sample.Project(attention));
            var z = space.Place(state, sample.Combine(shares));
            var residuals = Vectors.Multiply(outcome.GetBalancedResiduals(state, patient, Score(state, z)), Gain / Clip);

            // A tile should get more attention if its scores would serve the patient's outcome better than the pooled ones.
            var wanted = new double[dimension];
            var gradient = new double[BiasStart + residuals.Length];
            foreach (var (output, residual) in residuals.Index())
            {
                Vectors.AddMultiple(residual, ofTiles[output], wanted);
                Vectors.AddMultiple(residual, z, gradient.AsSpan(output * dimension));
                gradient[BiasStart + output] = BiasInput * residual;
            }

            var merits = sample.Project(wanted);
            var ofPooled = Vectors.Dot(shares, merits);
            var towards = sample.Combine([.. shares.Zip(merits, (share, merit) => share * (merit - ofPooled))]);
            space.Map(state, towards).CopyTo(gradient, AttentionStart);
            return gradient;
        };
    }

    /// <summary>Noise alone must not let the attention pick a few random tiles, which would hide the signal from the scores.</summary>
    private double GetAttentionSpeed(double[] state, double noise, int step)
    {
        // Each step adds noise to a weight, and the penalty removes a part. They balance at this standard deviation.
        var rate = GetRate(state);
        var ofWeight = rate * Clip * noise / Math.Sqrt(2 * rate * Penalty);
        var ofLogit = ofWeight * space.GetTileSpread(state);
        return Math.Min(MaxAttentionSpeed, MaxLogitNoise / ofLogit) * Math.Min(1, step / WarmingSteps);
    }

    private void Step(double[] state, NoisyTotal total, int step)
    {
        var gradient = total.Cells;
        var attentionSpeed = GetAttentionSpeed(state, total.Noise, step);
        var current = state.AsSpan(weights);
        var moving = state.AsSpan(velocity);
        var rate = GetRate(state);
        for (var i = 0; i < gradient.Length; i++)
        {
            moving[i] = double.Lerp(Clip * gradient[i], moving[i], Momentum);
            var speed = i < AttentionStart ? 1 : attentionSpeed;
            current[i] += i < BiasStart
                ? rate * ((speed * moving[i]) - (Penalty * current[i]))
                : BiasRate * moving[i] / outcome.CountPatients(state);
        }

        // The result is the mean of the second half of the steps.
        if (step > Steps / 2)
            Vectors.AddMultiple(2.0 / Steps, current, state.AsSpan(averaged));

        if (step == Steps)
            state.AsSpan(averaged).CopyTo(current);
    }

    private double GetRate(double[] state) => 1 / ((outcome.CountPatients(state) / PatientsPerRate) + Penalty);

    private Span<double> GetAttention(double[] state) => state.AsSpan(weights).Slice(AttentionStart, dimension);
}
