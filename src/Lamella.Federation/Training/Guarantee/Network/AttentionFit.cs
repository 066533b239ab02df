namespace Lamella.Federation;

/// <summary>
/// Fits the slides' score by an attention network: it finds a <see cref="TileSpace"/>, takes the <see cref="AttentionSteps"/>, and then
/// measures the mean and the size of the scores.
/// </summary>
internal sealed class AttentionFit : IScoreBlock
{
    public const int LastRound = AttentionSteps.LastRound + 2;

    /// <summary>What its sums cost together, as much as those of a <see cref="BlockFit"/>.</summary>
    private const double WholeShare = 0.92;

    /// <summary>Scores count for their mean up to this size.</summary>
    private const double MaxScore = 3;

    private const double UsualSize = 0.5;
    private const string Words = "the calibration of the model";

    private readonly PrivateOutcome outcome;
    private readonly TileSpace space;
    private readonly AttentionSteps steps;
    private readonly Range mean;
    private readonly int deviation;

    /// <param name="part">Its part of the cost of all blocks.</param>
    public AttentionFit(int dimension, double part, PrivateOutcome outcome, StateLayout layout)
    {
        Part = part;
        this.outcome = outcome;
        space = new TileSpace(dimension, outcome, layout);
        steps = new AttentionSteps(dimension, space, outcome, layout);
        mean = layout.Reserve(outcome.Outputs);
        deviation = layout.ReserveOne();
    }

    public double Part { get; }

    public IEnumerable<FitSum> Declare()
    {
        List<FitSum> sums = [.. space.Declare(), .. steps.DeclareStart(), DeclareMean(), DeclareDeviation()];
        sums.AddRange(steps.DeclareSteps(WholeShare - sums.Sum(sum => sum.Share)));
        return sums.Select(sum => sum with { Share = Part * sum.Share });
    }

    /// <summary>The network's own scale is a good start.</summary>
    public double GetFirstWeight(double[] state, double parts) => outcome.UnitsPerLogit * state[deviation];

    public Func<FitPatient, double[]> OpenScores(double[] state)
    {
        var score = OpenCentred(state);
        return patient => Vectors.Multiply(score(patient), 1 / state[deviation]);
    }

    /// <summary>No patient is tested without her own term, so the length is the same for all.</summary>
    public Func<FitPatient, double[]> OpenLengths(double[] state) => _ => [.. Enumerable.Repeat(1.0, outcome.Outputs)];

    public double AddCoefficients(double[] state, int output, double weight, double[] ofInputs)
    {
        var factor = weight / state[deviation];
        var ofTiles = space.Map(state, steps.GetScoreWeights(state, output));
        Vectors.AddMultiple(factor, ofTiles, ofInputs);
        return factor * (steps.GetBias(state, output) - state.AsSpan(mean)[output] - Vectors.Dot(ofTiles, space.GetCentre(state)));
    }

    /// <inheritdoc cref="AttentionSteps.ReadAttention"/>
    public double[] ReadAttention(double[] state) => steps.ReadAttention(state);

    /// <summary>A training patient's scores lose her own part, or the calibration would trust the network too much.</summary>
    private Func<FitPatient, double[]> OpenCentred(double[] state)
    {
        var attention = steps.ReadAttention(state);
        return patient =>
        {
            var z = space.Place(state, patient.Tiles!.Pool(attention));
            var scores = steps.Score(state, z);
            if (!patient.IsHeldOut)
                Vectors.AddMultiple(-1, steps.EstimateOwnPart(state, patient, z), scores);

            Vectors.AddMultiple(-1, state.AsSpan(mean), scores);
            return scores;
        };
    }

    private FitSum DeclareMean() => new(LastRound - 1, outcome.Outputs, TileSpace.SizeShare, Words)
    {
        Open = state =>
        {
            var score = OpenCentred(state);
            return patient => Vectors.Multiply(score(patient), 1 / MaxScore);
        },
        Apply = (state, total) => Vectors.AddMultiple(MaxScore / outcome.CountPatients(state), total.Cells, state.AsSpan(mean)),
    };

    private FitSum DeclareDeviation() => new(LastRound, Cells: 1, TileSpace.SizeShare, Words)
    {
        Open = state =>
        {
            var score = OpenCentred(state);
            return patient => [score(patient).Average(own => NoisySize.Encode(Math.Abs(own), UsualSize)[0])];
        },
        Apply = (state, total) =>
            state[deviation] = BlockFit.DeviationPerGeometricMean * NoisySize.Read(total, outcome.CountPatients(state), UsualSize),
    };
}
