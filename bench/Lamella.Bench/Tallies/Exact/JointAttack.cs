using MathNet.Numerics;
using MathNet.Numerics.LinearAlgebra;

namespace Lamella.Bench;

/// <summary>
/// Attacks all totals of a study's models together, knowing every patient's predictors, scores and hospital. Each cell is taken as a linear
/// equation in the outcomes. Its coefficients come from the hospitals' own code: what the cell gains if one outcome is 1 in place of 0.
/// </summary>
internal sealed class JointAttack
{
    private const int Sweeps = 40;

    /// <summary>The noise that stands for none, so that the equations can be solved.</summary>
    private const double MinNoise = 1e-3;

    private readonly List<(double[] Coefficients, double Noise)> equations = [];

    /// <summary>Adds the equations of a model's totals.</summary>
    /// <param name="maxNoise">Totals with more noise are left out.</param>
    public void Add(TalliedFigures figures, List<TalliedPatients> hospitals, double maxNoise)
    {
        var totals = figures.Totals;
        var isFirstModel = equations.Count == 0;
        var sent = figures.Plan.All.Where(tally => !tally.IsVote && tally.IsSent(totals.IsExact, totals.HasExactOutcomes));

        // These count the hospitals that have both outcomes, and their patients. They are no sums of outcomes, and taking them for one
        // would tell the attacker who a hospital's only positive patient is.
        sent = sent.Where(tally => tally.Words.Length > 0 && tally is not { IsByHospital: true, ExactNoise: 0 });
        foreach (var tally in sent.Where(tally => tally.GetNoise(totals) <= maxNoise && (tally.IsAboutModel || isFirstModel)))
        {
            var byPatient = hospitals.SelectMany(hospital => Differentiate(tally, hospital, totals)).ToList();
            for (var cell = 0; cell < tally.Cells; cell++)
            {
                double[] coefficients = [.. byPatient.Select(changes => changes[cell])];
                if (Array.Exists(coefficients, coefficient => coefficient != 0))
                    equations.Add((coefficients, totals.NoiseFactor * tally.GetNoise(totals)));
            }
        }
    }

    /// <summary>Counts the patients whose outcome is a combination of exact totals: those whose leverage in these equations is 1.</summary>
    public int CountIsolated()
    {
        var exact = Matrix<double>.Build.DenseOfRowArrays(equations.Where(one => one.Noise == 0).Select(one => one.Coefficients));
        var parts = exact.Svd();
        var basis = parts.VT.SubMatrix(0, parts.S.Count(value => value > 1e-6), 0, exact.ColumnCount);
        return basis.ColumnNorms(2).Count(length => length > 1 - 1e-6);
    }

    /// <summary>
    /// Guesses each outcome of 0 or 1 from all equations, by expectation propagation (Minka 2001). Each patient's prior is replaced by a
    /// normal one, which is refitted in every sweep so that her mean and variance are those that the true prior would give.
    /// </summary>
    /// <param name="priors">The model's probabilities.</param>
    /// <returns>The share of right guesses.</returns>
    public double Guess(double[] priors, double[] outcomes, int seed)
    {
        const double Damping = 0.3, MinVariance = 1e-5, MinPrecision = 1e-2;
        var scaled = equations.Select(one => Array.ConvertAll(one.Coefficients, value => value / Math.Max(MinNoise, one.Noise)));
        var design = Matrix<double>.Build.DenseOfRowArrays(scaled);
        var random = new RandomStream((ulong)seed, "attack", Purposes.Synthetic, 0);
        var observed = design * Vector<double>.Build.Dense(outcomes);
        for (var row = 0; row < observed.Count; row++)
            observed[row] += random.NextGaussian();

        var information = design.TransposeThisAndMultiply(design);
        var evidence = design.TransposeThisAndMultiply(observed);
        var precisions = Array.ConvertAll(priors, p => 1 / (p * (1 - p)));
        var shifts = Array.ConvertAll(priors, p => 1 / (1 - p));
        var beliefs = new double[priors.Length];
        for (var sweep = 0; sweep < Sweeps; sweep++)
        {
            var covariance = (information + Matrix<double>.Build.DenseOfDiagonalArray(precisions)).Inverse();
            var means = covariance * (evidence + Vector<double>.Build.Dense(shifts));
            for (var i = 0; i < priors.Length; i++)
            {
                // What the equations and the other patients say about this one.
                var precision = (1 / covariance[i, i]) - precisions[i];
                var shift = (means[i] / covariance[i, i]) - shifts[i];
                beliefs[i] = SpecialFunctions.Logistic(SpecialFunctions.Logit(priors[i]) + shift - (precision / 2));

                var variance = Math.Max(MinVariance, beliefs[i] * (1 - beliefs[i]));
                var ownPrecision = Math.Max(MinPrecision, (1 / variance) - precision);
                precisions[i] = double.Lerp(precisions[i], ownPrecision, Damping);
                shifts[i] = double.Lerp(shifts[i], (beliefs[i] * (ownPrecision + precision)) - shift, Damping);
            }
        }

        return GetRightShare(beliefs, outcomes);
    }

    public static double GetRightShare(double[] beliefs, double[] outcomes) =>
        beliefs.Zip(outcomes, (belief, outcome) => Math.Round(belief) == outcome ? 1.0 : 0).Average();

    /// <summary>The earlier totals stay as they are, since the attacker reads them in the ledger.</summary>
    private static IEnumerable<double[]> Differentiate(Tally tally, TalliedPatients hospital, TallyTotals totals)
    {
        var scored = hospital.Scored;
        var actual = tally.Sum(hospital, totals);
        for (var row = 0; row < scored.Count; row++)
            yield return [.. SumWith(row, outcome: 1).Zip(SumWith(row, outcome: 0), (with, without) => with - without)];

        double[] SumWith(int row, float outcome)
        {
            if (scored.Outcome[row] == outcome)
                return actual;

            float[] outcomes = [.. scored.Outcome];
            outcomes[row] = outcome;
            var rows = hospital.Rows.ToArray();
            rows[row] = [.. rows[row][..^1], outcome];
            var changed = new ScoredPatients(outcomes, scored.Scores, scored.Outputs, scored.Time);
            return tally.Sum(hospital with { Scored = changed, Rows = rows }, totals);
        }
    }
}
