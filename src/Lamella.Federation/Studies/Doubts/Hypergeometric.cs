namespace Lamella.Federation;

/// <summary>Counts the ways to draw patients without replacement.</summary>
internal static class Hypergeometric
{
    /// <summary>Gets the logarithm of the binomial coefficient n over k.</summary>
    public static double LogChoose(int n, int k)
    {
        var sum = 0.0;
        for (var i = 1; i <= Math.Min(k, n - k); i++)
            sum += Math.Log((double)(n - i + 1) / i);
        return sum;
    }

    /// <summary>
    /// Gets the one-sided p-value of Fisher's exact test: the chance that a random draw has at least as many marked patients.
    /// </summary>
    public static double UpperTail(int patients, int marked, int drawn, int markedDrawn)
    {
        var logChance = LogChoose(marked, markedDrawn) + LogChoose(patients - marked, drawn - markedDrawn) - LogChoose(patients, drawn);
        var tail = 0.0;
        for (var k = markedDrawn; k <= Math.Min(marked, drawn); k++)
        {
            tail += Math.Exp(logChance);

            // The ratio of the chances of k + 1 and of k marked patients.
            logChance += Math.Log((double)(marked - k) * (drawn - k) / ((k + 1.0) * (patients - marked - drawn + k + 1)));
        }

        return Math.Min(1, tail);
    }
}
