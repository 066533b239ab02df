namespace Lamella.Worker;

/// <summary>Says which <see cref="SlideDistance"/> to expect of patients like the study's, if its scale has noise.</summary>
/// <param name="Patients">The study's patients behind the scale.</param>
/// <param name="Features">The features of a tile.</param>
/// <param name="Columns">The z-scores in a distance.</param>
/// <param name="Noise">The noise that a passport adds to each mean, in standard deviations.</param>
internal sealed record DistanceReference(long Patients, int Features, int Columns, double Noise)
{
    /// <summary>Fewer patients give no usable standard deviation.</summary>
    private const int MinPatients = 10;

    /// <summary>Gets how much of the hospitals' own noise the scale has (<see cref="NoisySums.GetNoiseShare"/>).</summary>
    public double HospitalNoiseShare { get; init; }

    public bool IsUsable => Patients >= MinPatients && Columns > 0;

    /// <summary>Gets the standard error that the noise gives to all distances alike, as a share of their average.</summary>
    public double RelativeError
    {
        get
        {
            // A column adds (1 + e^2) L on average, with the normal error e of its mean and the log-normal factor L of its variance.
            var meanError = MeanError + HospitalMeanError;
            var logError = LogDeviationError + HospitalLogError;
            var shareOfError = meanError / (1 + meanError);
            var relativeVariance = ((1 + (2 * shareOfError * shareOfError)) * Math.Exp(4 * logError)) - 1;
            return Math.Sqrt(relativeVariance / Columns);
        }
    }

    /// <summary>Gets the variance of a published mean, from the noise and from sampling.</summary>
    private double MeanError => (Noise * Noise) + (1.0 / Patients);

    /// <summary>Gets the variance of the noise on the logarithm of a published deviation.</summary>
    private double LogDeviationError => Math.Pow(Noise * PublishedScale.DeviationShare, 2);

    private double HospitalMeanError => HospitalNoiseShare * NoisySums.MeanNoise * NoisySums.MeanNoise;

    private double HospitalLogError => HospitalNoiseShare * NoisySums.DeviationNoise * NoisySums.DeviationNoise;

    /// <summary>Gets what is measured, on average, for a patient whose distance by the population's true scale is given.</summary>
    public double Expect(double distance)
    {
        // The hospitals' noise moves the means, lowers the variances by as much, and gives these a log-normal factor with the mean 1.
        var byStudyScale = (distance + HospitalMeanError) * Math.Exp(4 * HospitalLogError) / (1 - HospitalMeanError);

        // The means of a log-normal factor, and of the inverse of a sample's variance.
        var inflation = Math.Exp(2 * LogDeviationError) * Patients / (Patients - 3);
        return (byStudyScale + MeanError) * inflation;
    }
}
