using MathNet.Numerics.LinearAlgebra;

namespace Lamella.Bench;

/// <summary>
/// Finds the chances of each patient's outcomes from noisy linear equations, by expectation propagation (Minka 2001). Each patient's
/// prior is replaced by a normal one, which is refitted in every sweep so that her mean and covariance are those of the true prior.
/// Her unknowns are the indicators of all outcomes but the first.
/// </summary>
internal static class OutcomeSolver
{
    private const int Sweeps = 40;
    private const double Damping = 0.3, MinVariance = 1e-5, MinPrecision = 1e-2;

    /// <param name="equations">The coefficients of each, [patient, outcome], in units of its noise.</param>
    /// <param name="truth">The outcomes, from which the equations' noisy values are drawn.</param>
    public static List<double[]> Solve(List<double[]> equations, List<double[]> priors, int[] truth, int seed)
    {
        var width = priors[0].Length - 1;
        var rows = equations.Select(one => one.Chunk(width + 1).SelectMany(own => own.Skip(1).Select(value => value - own[0])));
        var design = Matrix<double>.Build.DenseOfRows(rows);
        var random = new RandomStream((ulong)seed, "attack", Purposes.Synthetic, 0);
        var observed = design * Vector<double>.Build.Dense(design.ColumnCount, i => truth[i / width] == 1 + (i % width) ? 1 : 0);
        for (var row = 0; row < observed.Count; row++)
            observed[row] += random.NextGaussian();

        var information = design.TransposeThisAndMultiply(design);
        var evidence = design.TransposeThisAndMultiply(observed);
        var nothing = new Normal(Matrix<double>.Build.Dense(width, width), Vector<double>.Build.Dense(width));
        var sites = priors.ConvertAll(prior => Refit(prior, nothing));
        var beliefs = priors.ToList();
        for (var sweep = 0; sweep < Sweeps; sweep++)
        {
            var precision = information.Clone();
            foreach (var (i, site) in sites.Index())
                precision.SetSubMatrix(i * width, i * width, GetBlock(information, i) + site.Precision);

            var covariance = precision.Inverse();
            var means = covariance * (evidence + Vector<double>.Build.DenseOfEnumerable(sites.SelectMany(site => site.Shift)));
            for (var i = 0; i < sites.Count; i++)
            {
                // What the equations and the other patients say about this one.
                var block = GetBlock(covariance, i);
                var own = ((block + block.Transpose()) / 2).Inverse();
                var others = new Normal(own - sites[i].Precision, (own * means.SubVector(i * width, width)) - sites[i].Shift);
                beliefs[i] = Weigh(priors[i], others);
                sites[i] = sites[i].MoveTowards(Refit(beliefs[i], others));
            }
        }

        return beliefs;

        Matrix<double> GetBlock(Matrix<double> matrix, int patient) => matrix.SubMatrix(patient * width, width, patient * width, width);
    }

    private static double[] Weigh(double[] prior, Normal others)
    {
        var gains = others.Shift.Select((shift, k) => shift - (others.Precision[k, k] / 2)).Prepend(0);
        var logarithms = prior.Zip(gains, (chance, gain) => Math.Log(chance) + gain).ToList();
        var weights = logarithms.ConvertAll(logarithm => Math.Exp(logarithm - logarithms.Max()));
        return [.. weights.Select(weight => weight / weights.Sum())];
    }

    /// <summary>Gets the normal prior that gives a patient the mean and the covariance of some chances.</summary>
    private static Normal Refit(double[] chances, Normal others)
    {
        var mean = Vector<double>.Build.Dense(chances[1..]);
        var covariance = Matrix<double>.Build.DenseOfDiagonalVector(mean + MinVariance) - mean.OuterProduct(mean);
        var wanted = covariance.Inverse() - others.Precision;
        var parts = ((wanted + wanted.Transpose()) / 2).Evd(Symmetricity.Symmetric);
        var values = Matrix<double>.Build.DenseOfDiagonalVector(parts.D.Diagonal().PointwiseMaximum(MinPrecision));
        var precision = parts.EigenVectors * values * parts.EigenVectors.Transpose();
        return new Normal(precision, ((precision + others.Precision) * mean) - others.Shift);
    }

    /// <param name="Shift">The precision times the mean.</param>
    private sealed record Normal(Matrix<double> Precision, Vector<double> Shift)
    {
        public Normal MoveTowards(Normal other) =>
            new(Precision + (Damping * (other.Precision - Precision)), Shift + (Damping * (other.Shift - Shift)));
    }
}
