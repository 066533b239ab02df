namespace Lamella.Federation;

/// <summary>Measures the geometric mean of positive values in one bounded sum, within a factor of e² of a guess.</summary>
internal static class NoisySize
{
    private const double MaxLogarithm = 2;

    /// <summary>The usual error of a guess, as a logarithm. A sum with that much noise weighs as much as the guess.</summary>
    private const double GuessError = 0.7;

    public static double[] Encode(double size, double guess) => [Math.Clamp(Math.Log(size / guess) / MaxLogarithm, -1, 1)];

    public static double Read(NoisyTotal total, double patients, double guess)
    {
        var noise = MaxLogarithm * total.Noise / patients;
        var trust = 1 / (1 + Math.Pow(noise / GuessError, 2));
        return guess * Math.Exp(trust * MaxLogarithm * Math.Clamp(total.Cells[0] / patients, -1, 1));
    }
}
