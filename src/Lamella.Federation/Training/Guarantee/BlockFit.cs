namespace Lamella.Federation;

/// <summary>
/// Fits the score of one block. With the centre c and the whitening W, a patient's row x becomes <c>z = W (x - c)</c>. The direction is
/// <c>b = sum(unit(z) r)</c> over the residuals r, and a score is <c>z b</c>. A training patient is tested without her own term:
/// <c>z b - |z| r</c>. That needs only her record and published values, so it costs no privacy.
/// </summary>
/// <param name="part">Its part of the cost of all blocks.</param>
internal sealed class BlockFit(InputBlock input, double part, PrivateOutcome outcome, StateLayout layout) : IScoreBlock
{
    public const int MomentsRound = 3, DirectionRound = 4, ScaleRound = 5;

    private const double DistanceShare = 0.01, CentreShare = 0.022, MomentsShare = 0.37, DirectionShare = 0.48, ScaleShare = 0.01;

    /// <summary>The standard deviation of a normal variable, over the geometric mean of its size.</summary>
    public const double DeviationPerGeometricMean = 1.89;

    /// <summary>The logarithms of the relative scores are clipped to the range from -2 times this to 0.</summary>
    private const double LogUnit = 3;

    private readonly int distance = layout.ReserveOne();
    private readonly Range centre = layout.Reserve(input.Width);
    private readonly Range whitening = layout.Reserve(SymmetricMatrix.CountCells(input.Width));
    private readonly Range direction = layout.Reserve(outcome.Outputs * input.Width);
    private readonly int scale = layout.ReserveOne();

    public double Part => part;

    public int Width => input.Width;

    public IEnumerable<FitSum> Declare()
    {
        // The second step corrects the error of the first, which is large if the rows lie far from 0.
        for (var round = 1; round < MomentsRound; round++)
        {
            if (!input.IsTable)
                yield return DeclareDistance(round);
            yield return DeclareCentre(round);
        }

        yield return DeclareMoments();
        yield return DeclareDirection();
        yield return DeclareScale();
    }

    public double GetFirstWeight(double[] state, double parts) => outcome.FirstWeight * part / parts;

    public Func<FitPatient, double[]> OpenScores(double[] state)
    {
        var whiten = OpenWhitening(state);
        var directions = state[direction].Chunk(input.Width).ToList();
        return patient =>
        {
            var z = whiten(patient);
            double[] scores = [.. directions.Select(b => Vectors.Dot(z, b))];
            if (!patient.IsHeldOut)
                Vectors.AddMultiple(-Vectors.GetLength(z), outcome.GetFirstResiduals(state, patient), scores);
            return Vectors.Multiply(scores, 1 / state[scale]);
        };
    }

    public Func<FitPatient, double[]> OpenLengths(double[] state)
    {
        var whiten = OpenWhitening(state);
        var wholeLength = Vectors.GetLength(state[direction]);
        return patient =>
        {
            var directions = state[direction].Chunk(input.Width).ToList();
            if (!patient.IsHeldOut)
            {
                var unit = Vectors.ToUnit(whiten(patient));
                foreach (var (b, residual) in directions.Zip(outcome.GetFirstResiduals(state, patient)))
                    Vectors.AddMultiple(-residual, unit, b);
            }

            return [.. directions.Select(b => Vectors.GetLength(b) / wholeLength)];
        };
    }

    public double AddCoefficients(double[] state, int output, double weight, double[] ofInputs)
    {
        var b = state[direction].Chunk(input.Width).ElementAt(output);
        var ofColumns = Vectors.Multiply(SymmetricMatrix.Unpack(state[whitening]).Apply(b), weight / state[scale]);
        input.AddCoefficients(ofColumns, ofInputs);
        return -Vectors.Dot(ofColumns, state[centre]);
    }

    private FitSum DeclareDistance(int round) => new(round, SizeHistogram.Cells, part * DistanceShare, "the centre of the inputs")
    {
        Open = state => patient => SizeHistogram.Place(Vectors.GetLength(Centre(state, patient))),
        Apply = (state, total) => state[distance] = SizeHistogram.ReadTypical(total.Cells),
    };

    /// <summary>The slides' centre moves by the typical distance times the mean direction: a step of Weiszfeld's algorithm.</summary>
    private FitSum DeclareCentre(int round) => new(round, input.Width, part * CentreShare, "the centre of the inputs")
    {
        Open = state => patient => input.IsTable ? Centre(state, patient) : Vectors.ToUnit(Centre(state, patient)),
        Apply = (state, total) =>
        {
            var step = Vectors.Multiply(total.Cells, 1 / outcome.CountPatients(state));
            Vectors.AddMultiple(GetDistance(state), Vectors.Clip(step), state.AsSpan(centre));
        },
    };

    private FitSum DeclareMoments() =>
        new(MomentsRound, SymmetricMatrix.CountCells(input.Width), part * MomentsShare, "how the inputs vary together")
        {
            Open = state => patient => SymmetricMatrix.PackSquare(Vectors.ToUnit(Centre(state, patient))),
            Apply = (state, total) => FindWhitening(total, outcome.CountPatients(state)).Pack().CopyTo(state.AsSpan(whitening)),
        };

    private FitSum DeclareDirection() =>
        new(DirectionRound, outcome.Outputs * input.Width, part * DirectionShare, "how the inputs relate to the outcome")
        {
            Open = state =>
            {
                var whiten = OpenWhitening(state);
                return patient =>
                {
                    var unit = Vectors.ToUnit(whiten(patient));
                    return [.. outcome.GetFirstResiduals(state, patient).SelectMany(residual => Vectors.Multiply(unit, residual))];
                };
            },
            Apply = (state, total) =>
            {
                total.Cells.CopyTo(state.AsSpan(direction));

                // Few scores are larger than this. The next round finds how much smaller they are.
                state[scale] = GetDistance(state) * Vectors.GetLength(total.Cells);
            },
        };

    private FitSum DeclareScale() => new(ScaleRound, Cells: 1, part * ScaleShare, "the calibration of the model")
    {
        Open = state =>
        {
            var score = OpenScores(state);
            return patient => [score(patient).Average(value => Math.Clamp((Math.Log(Math.Abs(value)) / LogUnit) + 1, -1, 1))];
        },
        Apply = (state, total) =>
        {
            // A unit row has about 1 / √width in any direction. That guess weighs as much as the noise is large.
            var guess = 1 - (Math.Log(2 * DeviationPerGeometricMean * Math.Sqrt(input.Width)) / LogUnit);
            var patients = outcome.CountPatients(state);
            var trust = 1 / (1 + Math.Pow(2 * LogUnit * total.Noise / patients, 2));
            var meanLog = LogUnit * (double.Lerp(guess, Math.Clamp(total.Cells[0] / patients, -1, 1), trust) - 1);
            state[scale] *= DeviationPerGeometricMean * Math.Exp(meanLog);
        },
    };

    /// <summary>Gets the inverse root of a ridge regression's matrix, without the eigenvalues that noise alone would give.</summary>
    private SymmetricMatrix FindWhitening(NoisyTotal moments, double patients)
    {
        // By Wigner's law, the eigenvalues of the noise reach to this edge.
        var edge = moments.Noise * Math.Sqrt(2 * input.Width);

        // Whitening enlarges the noise on the direction, so the penalty grows with both noises. The constants are empirical.
        var varianceOfDirection = moments.Noise * moments.Noise * MomentsShare / DirectionShare;
        var penalty = (0.1 * edge) + (0.01 * patients) + (40 * varianceOfDirection / input.Width);
        return SymmetricMatrix.Unpack(moments.Cells)
            .MapEigenvalues(value => 1 / Math.Sqrt(1 + (Math.Max(0, value - (0.8 * edge)) / penalty)));
    }

    public Func<FitPatient, double[]> OpenWhitening(double[] state)
    {
        var matrix = SymmetricMatrix.Unpack(state[whitening]);
        return patient => matrix.Apply(Centre(state, patient));
    }

    private double GetDistance(double[] state) => input.IsTable ? 1 : state[distance];

    public double[] Centre(double[] state, FitPatient patient)
    {
        var row = input.Read(patient);
        Vectors.AddMultiple(-1, state.AsSpan(centre), row);
        return row;
    }
}
