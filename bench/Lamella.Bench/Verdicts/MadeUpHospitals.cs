using MathNet.Numerics.LinearAlgebra;

namespace Lamella.Bench;

/// <summary>
/// A made-up study whose truth is known: every hospital has patients from the same population, half of them positive, and fits a linear
/// discriminant in closed form. A federated model that is trained on as many patients as one hospital has is exactly as good as theirs.
/// From three hospitals on it is blurred like a draft: patients have secret weights, and its sums carry jitter.
/// </summary>
/// <param name="Hospitals">Number of hospitals.</param>
/// <param name="Patients">Patients of each.</param>
/// <param name="HasGain">Whether the federated model is trained on all patients, not only on as many as one hospital has.</param>
internal sealed record MadeUpHospitals(int Hospitals, int Patients, bool HasGain)
{
    private const int Columns = 8, Folds = 5, Seeds = MeanDifference.MinSeeds;
    private const double Signal = 0.42, Ridge = 1;

    /// <summary>How the folds are dealt: each seed of the verdict is a complete cross-validation.</summary>
    private static readonly StudyProtocol Protocol = new()
    {
        Study = "made-up",
        Title = "",
        Seeds = [.. Enumerable.Range(0, Folds * Seeds).Select(s => (ulong)s)],
        Sites = [],
        Dictionary = [],
        Task = new BinaryTask("y", "1"),
        Inputs = new InputSpec(),
        Split = new FoldSplit(Folds, 0),
        Model = new ModelSpec { Head = "", Blocks = [] },
        Training = new TrainingSpec { Rounds = 1, Batch = 1, Optimiser = new OptimiserSpec { LearningRate = 1 } },
        Strategies = [],
        Baselines = new BaselineSpec(),
    };

    /// <summary>Runs one study and returns the mean difference with its error.</summary>
    public MeanDifference Run(ulong study)
    {
        var draw = new RandomStream(study, new SiteId("all"), "made-up", 0);
        var patients = Enumerable.Range(0, Hospitals).Select(_ => Draw(ref draw)).ToArray();
        var tests = Enumerable.Range(0, Hospitals).Select(_ => new Dictionary<ulong, PairedScores>()).ToArray();
        for (var seed = 0; seed < Seeds; seed++)
        {
            var order = patients.Select(_ => Deal(ref draw)).ToArray();
            for (var fold = 0; fold < Folds; fold++)
            {
                var training = patients.Select((p, k) => p.Where((_, i) => order[k][i] != fold).ToArray()).ToArray();
                var share = HasGain ? int.MaxValue : training[0].Length / Hospitals;
                var federated = Fit([.. training.SelectMany(t => Shuffled(t, ref draw).Take(share))], ref draw);
                for (var k = 0; k < Hospitals; k++)
                {
                    var own = Fit(training[k], _ => 1, new double[Columns]);
                    var tested = patients[k].Select((p, i) => (Patient: p, Id: $"{i}")).Where((_, i) => order[k][i] == fold).ToArray();
                    float[] outcome = [.. tested.Select(t => t.Patient.IsPositive ? 1f : 0f)];
                    tests[k][(ulong)((seed * Folds) + fold)] = new PairedScores([.. tested.Select(t => t.Id)],
                        new ScoredPatients(outcome, [.. tested.Select(t => Score(federated, t.Patient))]),
                        new ScoredPatients(outcome, [.. tested.Select(t => Score(own, t.Patient))]));
                }
            }
        }

        return MeanDifference.Of(
            [.. tests.Select(t => SiteDifference.Of(Protocol, PairedScores.JoinFolds(Protocol.Split, t), 1.0 / Folds)!)]);
    }

    private Patient[] Draw(ref RandomStream draw)
    {
        var patients = new Patient[Patients];
        for (var i = 0; i < patients.Length; i++)
        {
            var isPositive = i % 2 == 0;
            var values = new double[Columns];
            for (var c = 0; c < values.Length; c++)
                values[c] = draw.NextGaussian() + (isPositive ? Signal : -Signal) / 2;
            patients[i] = new Patient(values, isPositive, Blur.MinWeight + draw.NextDouble());
        }

        return patients;
    }

    /// <summary>Deals the folds, stratified by outcome.</summary>
    private int[] Deal(ref RandomStream draw)
    {
        var folds = new int[Patients];
        foreach (var outcome in new[] { 0, 1 })
        {
            int[] rows = [.. Enumerable.Range(0, Patients).Where(i => i % 2 == outcome)];
            draw.Shuffle(rows.AsSpan());
            for (var i = 0; i < rows.Length; i++)
                folds[rows[i]] = i % Folds;
        }

        return folds;
    }

    /// <summary>Keeps the outcomes alternating, so that every share is balanced.</summary>
    private static IEnumerable<Patient> Shuffled(Patient[] patients, ref RandomStream draw)
    {
        var (positive, negative) = (patients.Where(p => p.IsPositive).ToArray(), patients.Where(p => !p.IsPositive).ToArray());
        draw.Shuffle(positive.AsSpan());
        draw.Shuffle(negative.AsSpan());
        return positive.Zip(negative, (p, n) => new[] { p, n }).SelectMany(p => p);
    }

    private static float Score(double[] weights, Patient patient) => (float)weights.Zip(patient.Values, (w, v) => w * v).Sum();

    private double[] Fit(Patient[] patients, ref RandomStream draw)
    {
        var (isBlurred, jitter) = (Hospitals >= SecureAggregationSpec.UsualMinSites, new double[Columns]);

        // A gradient's sum at zero weights is a quarter of the patients times the difference of the means.
        for (var c = 0; isBlurred && c < Columns; c++)
            jitter[c] = 4 * Blur.Jitter * draw.NextGaussian() / patients.Length;
        return Fit(patients, p => isBlurred ? p.Weight : 1, jitter);
    }

    /// <summary>Fits a linear discriminant with ridge: (S + lambda) w = difference of the means.</summary>
    private static double[] Fit(Patient[] patients, Func<Patient, double> weight, double[] jitter)
    {
        var means = new[] { true, false }.Select(outcome => patients.Where(p => p.IsPositive == outcome).ToArray())
            .Select(group => Enumerable.Range(0, Columns).Select(c =>
                group.Sum(p => weight(p) * p.Values[c]) / group.Sum(weight)).ToArray())
            .ToArray();
        var matrix = Matrix<double>.Build.DenseDiagonal(Columns, Ridge);
        foreach (var patient in patients)
        {
            var (mean, share) = (means[patient.IsPositive ? 0 : 1], weight(patient));
            for (var i = 0; i < Columns; i++)
            {
                for (var j = 0; j < Columns; j++)
                    matrix[i, j] += share * (patient.Values[i] - mean[i]) * (patient.Values[j] - mean[j]);
            }
        }

        return matrix.Cholesky().Solve(Vector<double>.Build.Dense([.. jitter.Select((j, c) => means[0][c] - means[1][c] + j)])).ToArray();
    }

    private sealed record Patient(double[] Values, bool IsPositive, double Weight);
}
