namespace Lamella.Evidence;

/// <summary>Compares predicted with measured numbers by least squares. A group of patients weighs as much as its members.</summary>
/// <param name="groups">Single patients, or groups of them by their prediction.</param>
/// <param name="meanSquaredError">That of the single patients.</param>
internal sealed class NumberCalibration(IReadOnlyList<MeanGroup> groups, double meanSquaredError)
{
    private readonly double patients = groups.Sum(group => group.Patients);

    public double MeanPrediction => Average(group => group.Predicted);

    /// <summary>Gets the mean measured number, with the variance of its difference from the mean prediction.</summary>
    public Estimate MeanMeasured
    {
        get
        {
            var bias = Average(group => group.Measured - group.Predicted);
            var variance = Math.Max(0, meanSquaredError - (bias * bias)) / patients;
            return new Estimate(MeanPrediction + bias, variance, NoiseVariance: 0);
        }
    }

    /// <summary>Fits the slope of the measured on the predicted number; null if the predictions do not vary.</summary>
    public Estimate? FitSlope()
    {
        var centre = MeanPrediction;
        var variance = Average(group => Math.Pow(group.Predicted - centre, 2));
        if (groups.Count < 2 || variance <= 0)
            return null;

        // The error around the fitted line is what remains after the mean error, and after the line's turn away from the slope 1.
        var slope = Average(group => (group.Predicted - centre) * group.Measured) / variance;
        var remaining = (patients * MeanMeasured.SamplingVariance) - (Math.Pow(slope - 1, 2) * variance);
        return new Estimate(slope, Math.Max(0, remaining) / (patients * variance), NoiseVariance: 0);
    }

    private double Average(Func<MeanGroup, double> value) => groups.Sum(group => group.Patients * value(group)) / patients;
}
