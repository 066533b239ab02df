namespace Lamella.Federation;

/// <summary>
/// Accounts exactly for Gaussian noise on sums over all patients (Dong, Roth and Su 2022). The cost of a step is one over its squared noise
/// multiplier; costs add, and their sum is the square of mu.
/// </summary>
internal static class PrivacyAccountant
{
    /// <summary>The share of patients outside the study whom an attacker wrongly takes for members.</summary>
    public const double FalseAlarms = 0.1;

    private const double MaxEpsilon = 1e6, MaxMu = 1e3;

    /// <summary>Gets the epsilon of a total cost.</summary>
    public static double GetEpsilon(double cost, double delta) =>
        cost <= 0 ? 0 : Solve(0, MaxEpsilon, epsilon => GetDelta(Math.Sqrt(cost), epsilon) <= delta);

    /// <summary>Gets the highest total cost that an epsilon allows.</summary>
    public static double GetCost(double epsilon, double delta) => Math.Pow(Solve(0, MaxMu, mu => GetDelta(mu, epsilon) > delta), 2);

    /// <summary>Gets the highest share of members that any attacker finds with <see cref="FalseAlarms"/>.</summary>
    public static double GetMembersFound(double cost) =>
        Normal(Math.Sqrt(cost) + Solve(-10, 0, x => Normal(x) >= FalseAlarms));

    private static double GetDelta(double mu, double epsilon) =>
        Normal((mu / 2) - (epsilon / mu)) - Math.Exp(epsilon + LogTail((mu / 2) + (epsilon / mu)));

    /// <summary>Finds the point from which a condition holds.</summary>
    private static double Solve(double low, double high, Func<double, bool> holds)
    {
        for (var step = 0; step < 70; step++)
        {
            var middle = (low + high) / 2;
            (low, high) = holds(middle) ? (low, middle) : (middle, high);
        }

        return high;
    }

    private static double Normal(double x) => x < 0 ? Math.Exp(LogTail(-x)) : 1 - Math.Exp(LogTail(x));

    /// <summary>Gets the logarithm of the normal tail beyond x, at least 0: by a series near 0, by a continued fraction far out.</summary>
    private static double LogTail(double x)
    {
        const int Terms = 80;
        var logDensity = -((x * x) + Math.Log(2 * Math.PI)) / 2;
        if (x < 3)
        {
            var (sum, term) = (0.0, x);
            for (var n = 0; n < Terms; n++)
                (sum, term) = (sum + term, term * x * x / ((2 * n) + 3));
            return Math.Log(0.5 - (Math.Exp(logDensity) * sum));
        }

        var fraction = x;
        for (var n = Terms; n > 0; n--)
            fraction = x + (n / fraction);
        return logDensity - Math.Log(fraction);
    }
}
