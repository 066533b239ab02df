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
    private const int Columns = 8, Folds = 5;
    private const double Signal = 0.42, Ridge = 1;

    /// <summary>Runs one study as a draft does: one cross-validation, whose figures come from the tally.</summary>
    public TalliedStudy RunTallied(int study)
    {
        var draw = new RandomStream((ulong)study, new SiteId("all"), "made-up", 0);
        var patients = Enumerable.Range(0, Hospitals).Select(_ => Draw(ref draw)).ToArray();
        var order = patients.Select(_ => Deal(ref draw)).ToArray();
        var models = Enumerable.Range(0, Folds).Select(fold => FitFold(patients, order, fold, ref draw)).ToList();
        float[] Predict(int k, Func<int, double[]> model) =>
            [.. patients[k].Select((p, i) => 1 / (1 + MathF.Exp(-Score(model(order[k][i]), p))))];
        var figures = TallyTrial.Run(TallyTrial.Binary, [.. patients.Select((own, k) =>
            new TalliedPatients(new([.. own.Select(p => p.IsPositive ? 1f : 0f)],
                Predict(k, fold => models[fold].Federated)) { Groups = order[k] })
            { Own = Predict(k, fold => models[fold].Own[k]) })], study);
        var truth = models.Select(m => m.Federated)
            .Average(w => MathNet.Numerics.Distributions.Normal.CDF(0, 1, Signal * w.Sum() / Math.Sqrt(2 * w.Sum(x => x * x))));
        var (low, high) = figures.Overall!.GetInterval();
        return new(VerdictRule.Decide(figures.OverOwn!.Figure.GetInterval(), margin: null), figures.Overall.Value - truth,
            low <= truth && truth <= high);
    }

    private (double[] Federated, double[][] Own) FitFold(Patient[][] patients, int[][] order, int fold, ref RandomStream draw)
    {
        var training = patients.Select((p, k) => p.Where((_, i) => order[k][i] != fold).ToArray()).ToArray();
        var (share, chosen) = (HasGain ? int.MaxValue : training[0].Length / Hospitals, new List<Patient>());
        foreach (var own in training)
            chosen.AddRange(Shuffled(own, ref draw).Take(share));
        return (Fit([.. chosen], ref draw), Array.ConvertAll(training, own => Fit(own, _ => 1, new double[Columns])));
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
            patients[i] = new Patient(values, isPositive, PerturbedGradient.MinWeight + draw.NextDouble());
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
            jitter[c] = 4 * PerturbedGradient.Noise * draw.NextGaussian() / patients.Length;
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

/// <param name="Verdict">The verdict against the hospitals' own models.</param>
/// <param name="Error">The AUC over all patients, minus the true one of the folds' models.</param>
/// <param name="IsCovered">Whether the interval has the true AUC.</param>
internal sealed record TalliedStudy(VerdictKind Verdict, double Error, bool IsCovered);
