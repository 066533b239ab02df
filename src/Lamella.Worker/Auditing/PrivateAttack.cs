using MathNet.Numerics.LinearAlgebra;

namespace Lamella.Worker;

/// <summary>
/// Attacks the two largest sums of a private regression. The attacker holds the rows of all patients, of whom a fifth did not
/// take part. To recognise members, he also knows their outcomes. The guarantee bounds every attack; this one shows what is typical.
/// </summary>
internal sealed class PrivateAttack(PrivateTraining method, IReadOnlyList<FitPatient> patients)
{
    private const int Parts = 5;
    private const double MemberShare = 1 - (1.0 / Parts), MemberVariance = MemberShare * (1 - MemberShare);

    public MembershipRisk Measure(ulong seed)
    {
        int[] parts = [.. patients.Select((_, index) => index % Parts)];
        new RandomStream(seed, method.Name, Purposes.Audit, 0).Shuffle(parts.AsSpan());
        var guesses = Enumerable.Range(0, Parts)
            .SelectMany(absent => Guess([.. parts.Select(part => part != absent)], (seed * Parts) + (ulong)absent))
                .ToLookup(g => g.IsMember);

        var others = guesses[false].Select(guess => guess.Evidence).Order().ToList();
        var threshold = others[(int)((1 - PrivacyAccountant.FalseAlarms) * others.Count)];
        var found = guesses[true].Average(guess => guess.Evidence > threshold ? 100.0 : 0);
        return new MembershipRisk(patients.Count, (int)Math.Round(found), FromModel: null)
        {
            Outcomes = new OutcomeRisk(GetPercentRight(guesses[true]), GetPercentRight(guesses[false])),
        };
    }

    private static int GetPercentRight(IEnumerable<PatientGuess> guesses) => (int)Math.Round(
        guesses.GroupBy(guess => guess.Outcome).Average(same => same.Average(guess => guess.Named == same.Key ? 100.0 : 0)));

    /// <summary>Gets the class that residuals stand for. One output tells the event, or the side of the mean.</summary>
    private static int NameOutcome(Vector<double> residuals) => residuals.Count > 1 ? residuals.MaximumIndex() : Math.Sign(residuals[0]);

    private static Matrix<double> ToMatrix(IEnumerable<double[]> rows) => Matrix<double>.Build.DenseOfRowArrays(rows);

    private static Matrix<double> GetProducts(List<double[]> rows) =>
        Matrix<double>.Build.Dense(rows.Count, rows.Count, (first, second) => Vectors.Dot(rows[first], rows[second]));

    private IEnumerable<PatientGuess> Guess(bool[] isMember, ulong seed)
    {
        var files = new Dictionary<int, double[]>();
        var members = patients.Where((_, index) => isMember[index]).ToList();
        var state = Vectors.Widen(new PrivateFit(method).Try(members, seed, (round, _, sums) => files.Add(round, sums)));
        var residuals = ToMatrix(patients.Select(patient => method.Schedule.Outcome.GetFirstResiduals(state, patient)));

        // In units of the noise, the kernels have the products of the patients' vectors, and the others their products with the sums.
        var ofMoments = Matrix<double>.Build.Dense(patients.Count, patients.Count);
        var ofDirections = ofMoments.Clone();
        var inMoments = Vector<double>.Build.Dense(patients.Count);
        var inDirections = residuals * 0;
        foreach (var (index, block) in method.Schedule.Blocks.Cast<BlockFit>().Index())
        {
            var moments = ReadTotal(files, BlockFit.MomentsRound, index);
            var matrix = SymmetricMatrix.Unpack(moments.Cells);
            var centred = patients.Select(patient => Vectors.ToUnit(block.Centre(state, patient))).ToList();
            ofMoments += (GetProducts(centred) / moments.Noise).Map(product => product * product);
            inMoments += Vector<double>.Build.DenseOfEnumerable(centred.Select(u =>
                Vectors.Dot(u, matrix.Apply(u)))) / Math.Pow(moments.Noise, 2);

            var directions = ReadTotal(files, BlockFit.DirectionRound, index);
            var whitened = patients.Select(block.OpenWhitening(state)).Select(Vectors.ToUnit).ToList();
            var byOutput = ToMatrix(directions.Cells.Chunk(whitened[0].Length));
            ofDirections += GetProducts(whitened) / Math.Pow(directions.Noise, 2);
            inDirections += ToMatrix(whitened).TransposeAndMultiply(byOutput) / Math.Pow(directions.Noise, 2);
        }

        var kernel = ofMoments + ofDirections.PointwiseMultiply(residuals.TransposeAndMultiply(residuals));
        var evidence = WeighMembership(kernel, inMoments + inDirections.PointwiseMultiply(residuals).RowSums());

        // A ridge regression of the directions on the patients' rows estimates each patient's residual.
        var variance = MemberShare * residuals.Enumerate().Average(residual => residual * residual);
        var estimated = Regularise(variance * ofDirections).Cholesky().Solve(inDirections);
        return isMember.Select((member, i) =>
            new PatientGuess(member, evidence[i], NameOutcome(residuals.Row(i)), NameOutcome(estimated.Row(i))));
    }

    /// <summary>
    /// Gets each patient's log likelihood ratio of taking part, with the others' unknown parts treated as Gaussian noise.
    /// </summary>
    private Vector<double> WeighMembership(Matrix<double> kernel, Vector<double> seen)
    {
        var inverse = Regularise(MemberVariance * kernel).Cholesky().Solve(Matrix<double>.Build.DenseIdentity(patients.Count));
        var leverage = inverse.PointwiseMultiply(kernel).RowSums();
        var surprise = inverse * (seen - (MemberShare * kernel.RowSums()));
        return (surprise + ((MemberShare - 0.5) * leverage)).PointwiseDivide(inverse.Diagonal());
    }

    private Matrix<double> Regularise(Matrix<double> kernel) => kernel + Matrix<double>.Build.DenseIdentity(patients.Count);

    private NoisyTotal ReadTotal(Dictionary<int, double[]> files, int round, int block)
    {
        var sums = method.Schedule.Sums.Where(sum => sum.Round == round).ToList();
        var start = sums.Take(block).Sum(sum => sum.Cells);
        return new NoisyTotal(files[round][start..(start + sums[block].Cells)], method.GetTotalNoise(sums[block]));
    }

    private sealed record PatientGuess(bool IsMember, double Evidence, int Outcome, int Named);
}
