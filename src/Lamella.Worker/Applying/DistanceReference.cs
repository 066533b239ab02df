namespace Lamella.Worker;

/// <summary>Says which <see cref="SlideDistance"/> to expect of patients like the study's, if its scale has noise.</summary>
/// <param name="Patients">The study's patients behind the scale.</param>
/// <param name="Features">The features of a tile.</param>
/// <param name="Columns">The z-scores in a distance.</param>
/// <param name="Noise">The noise on each mean, in standard deviations.</param>
internal sealed record DistanceReference(long Patients, int Features, int Columns, double Noise)
{
    /// <summary>Fewer patients give no usable standard deviation.</summary>
    private const int MinPatients = 10;

    public bool IsUsable => Patients >= MinPatients && Columns > 0;

    /// <summary>Gets the standard error that the noise gives to all distances alike, as a share of their average.</summary>
    public double RelativeError
    {
        get
        {
            // A column adds (1 + e^2) L on average, with the normal error e of its mean and the log-normal factor L of its variance.
            var shareOfError = MeanError / (1 + MeanError);
            var relativeVariance = ((1 + (2 * shareOfError * shareOfError)) * Math.Exp(4 * LogDeviationError)) - 1;
            return Math.Sqrt(relativeVariance / Columns);
        }
    }

    /// <summary>Gets the variance of a published mean, from the noise and from sampling.</summary>
    private double MeanError => (Noise * Noise) + (1.0 / Patients);

    /// <summary>Gets the variance of the noise on the logarithm of a published deviation.</summary>
    private double LogDeviationError => Math.Pow(Noise * PublishedScale.DeviationShare, 2);

    /// <summary>Gets what is measured, on average, for a patient whose distance by the population's true scale is given.</summary>
    public double Expect(double distance)
    {
        // The means of a log-normal factor, and of the inverse of a sample's variance.
        var inflation = Math.Exp(2 * LogDeviationError) * Patients / (Patients - 3);
        return (distance + MeanError) * inflation;
    }
}
