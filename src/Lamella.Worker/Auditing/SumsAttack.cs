namespace Lamella.Worker;

/// <summary>
/// Recognises members in the first sums of a regression, which carry the study's secret weights and noise. The attacker holds the rows of
/// members and outsiders alike, and solves each sum for every row's share in it. A patient's score is the logarithm of the likelihood ratio
/// that this share is her own slope rather than 0; it needs her outcome, and nobody else's. An attacker who lacks her
/// outcome reads it from the sign of that share.
/// </summary>
internal sealed class SumsAttack
{
    /// <summary>Maximum of patients times squared columns. A larger table is thinned in both, which keeps their ratio.</summary>
    private const double MaxWork = 2e9;

    /// <summary>With this many columns for each patient a sum determines all shares, so further ones are skipped.</summary>
    private const double MaxColumnsPerPatient = 2;

    /// <summary>The least part of a share that counts as noise: the attacker does not know the secret weights.</summary>
    private const double MinNoise = 0.05;

    private readonly AuditedRegression regression;
    private readonly List<RegressionGradient> gradients;
    private readonly float[] start;
    private readonly int[] columns;
    private readonly double deviation;
    private readonly RowSolver solver;

    /// <summary>The share that each patient has as a member [patients, outputs], and the variance that the others add to it.</summary>
    private readonly double[] expected, noise;

    private SumsAttack(AuditedRegression regression, int columnCount)
    {
        var (shape, patients) = (regression.Shape, regression.Hospitals.SelectMany(h => h));
        (this.regression, gradients) = (regression, [.. regression.Hospitals.Select(regression.GradientOf)]);
        columns = [.. Enumerable.Range(0, columnCount).Select(c => (int)((long)c * Width / columnCount))];
        deviation = regression.Method is not PerturbedGradient method ? 0
            : PerturbedGradient.Noise * method.Layout.Fits!.Unit / Math.Sqrt(CountRepeats(method));

        // A fit reaches the mean of a numeric outcome at once.
        start = new float[shape.Manifest.TotalCount];
        start[^1] = regression.Model.Task is RegressionTask ? patients.Average(p => p.Outcome.Value) : 0;
        var slopes = gradients.SelectMany(g => g.GetSlopes(start)).ToArray();
        var variance = Math.Max(1e-12, slopes.Average(s => s * s));
        var rows = regression.Hospitals.Zip(gradients).SelectMany(h => h.First.Select((_, p) => h.Second.GetRow(p)));
        solver = new RowSolver([.. rows.Select(row => (double[])[.. columns.Select(c => row.Span[c]), 1])],
            deviation * deviation / variance);
        expected = [.. slopes.Select((slope, i) => slope * solver.Leverages[i / Outputs])];
        noise = Array.ConvertAll(solver.Leverages, leverage => variance * leverage * Math.Max(MinNoise, 1 - leverage));
    }

    private int Width => regression.Shape.Blocks[0].In.Width;

    private int Outputs => regression.Shape.Outputs;

    /// <summary>Prepares the attack on the sums over all of a regression's hospitals.</summary>
    public static SumsAttack Create(AuditedRegression regression)
    {
        var columns = Math.Min(regression.Shape.Blocks[0].In.Width, MaxColumnsPerPatient * regression.PatientCount);
        var kept = Math.Min(1, Math.Cbrt(MaxWork / (regression.PatientCount * columns * columns)));
        return new SumsAttack(regression.Sample(kept), (int)Math.Ceiling(kept * columns));
    }

    /// <summary>Holds out each part of the patients in turn, scores everybody, and guesses their outcomes.</summary>
    public void AddScores(MemberScores scores, OutcomeGuesses guesses)
    {
        var (parts, folds) = (regression.Assign(AuditedRegression.Parts, 0), FoldFits.FoldsOf(regression.Model));
        var draws = Enumerable.Range(1, folds == 0 ? 0 : regression.Model.Seeds.Length)
            .Select(seed => regression.Assign(folds, seed)).ToList();
        for (var heldOut = 0; heldOut < AuditedRegression.Parts; heldOut++)
        {
            var stream = new RandomStream((ulong)heldOut, regression.Method.Name, Purposes.Audit, 1);
            double[][] weights = [.. parts.Select(own => Array.ConvertAll(own, part =>
                part == heldOut ? 0 : deviation > 0 ? PerturbedGradient.MinWeight + stream.NextDouble() : 1))];
            double[] SolveFit(Func<int, int, bool> isInFit) => Solve(gradients
                .Select((own, h) => own.SumWeighted(start, [.. weights[h].Select((weight, p) => isInFit(h, p) ? weight : 0)]))
                .Aggregate(new double[start.Length].Select(_ => deviation * stream.NextGaussian()).ToArray(), Add));

            var shares = Centre(SolveFit((_, _) => true));
            var ratios = draws.Select(fold => ScoreFolds([.. Enumerable.Range(0, folds).Select(f => SolveFit((h, p) => fold[h][p] != f))]))
                .Aggregate(ScoreTotal(shares), Add);
            foreach (var (i, (patient, part)) in regression.Hospitals.SelectMany(h => h).Zip(parts.SelectMany(own => own)).Index())
            {
                scores.Add(ratios[i], part != heldOut);
                guesses.Add(Outputs > 1 ? Enumerable.Range(0, Outputs).MinBy(o => shares[(i * Outputs) + o]) : shares[i] < 0 ? 1 : 0,
                    Outputs > 1 ? (int)patient.Outcome.Value : patient.Outcome.Value > start[^1] ? 1 : 0, part != heldOut);
            }
        }
    }

    /// <summary>Counts the fits for each fold. They start alike, so an attacker can average their noise.</summary>
    private static double CountRepeats(TrainingMethod method) =>
        method.RidgeChoice is { } choice ? (double)choice.FitCount / FoldFits.FoldsOf(method.Model) : 1;

    private static double[] Add(double[] first, double[] second) => [.. first.Zip(second, (a, b) => a + b)];

    /// <summary>Estimates each patient's share in a sum of gradients [patients, outputs].</summary>
    private double[] Solve(double[] sum)
    {
        var shares = Enumerable.Range(0, Outputs)
            .Select(o => solver.Solve([.. columns.Select(c => sum[(o * Width) + c]), sum[(Outputs * Width) + o]])).ToList();
        return [.. expected.Select((_, i) => shares[i % Outputs][i / Outputs])];
    }

    /// <summary>Removes from each share what the mean slope of the other patients adds to it.</summary>
    private double[] Centre(double[] shares)
    {
        var means = Enumerable.Range(0, Outputs).Select(o => shares.Where((_, i) => i % Outputs == o).Average()).ToArray();
        return [.. shares.Select((share, i) => share - ((1 - solver.Leverages[i / Outputs]) * means[i % Outputs]))];
    }

    /// <summary>Scores the sum over all members. The true effect of the predictors is further noise to the attacker.</summary>
    private double[] ScoreTotal(double[] centred)
    {
        var signal = Math.Max(0, centred.Average(s => s * s) - expected.Average(s => s * s) - noise.Average());
        return [.. noise.Select((own, patient) => GetLogRatio(patient, i => centred[i], own + signal))];
    }

    /// <summary>Scores the fits of one seed of a cross-validation: a member is missing from an unknown one of them.</summary>
    private double[] ScoreFolds(double[][] fits)
    {
        var (total, folds) = (fits.Aggregate(Add), fits.Length);
        return [.. noise.Select((own, patient) =>
        {
            var ratios = Array.ConvertAll(fits, fit =>
                GetLogRatio(patient, i => (total[i] - (folds * fit[i])) / (folds - 1), own / (folds - 1)));
            var highest = ratios.Max();
            return highest + Math.Log(ratios.Average(ratio => Math.Exp(ratio - highest)));
        })];
    }

    private double GetLogRatio(int patient, Func<int, double> shareAt, double variance) =>
        Enumerable.Range(patient * Outputs, Outputs).Sum(i => expected[i] * (shareAt(i) - (expected[i] / 2))) / variance;
}
