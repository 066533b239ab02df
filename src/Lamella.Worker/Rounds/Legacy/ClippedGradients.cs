namespace Lamella.Worker;

/// <summary>The source of gradients in private steps.</summary>
internal static class ClippedGradients
{
    /// <summary>Sums the patients' clipped gradients, or their votes in the steps that estimate the scale; never both.</summary>
    public static GradientSource Clipped(this RegressionGradient patients, FitPlan fits, PrivateGradient method) => (state, round) =>
    {
        var cuts = method.Guarantee.Cuts;
        if (method.Scale is not { } scale)
            return patients.SumClipped(state.Weights, fits.Unit, cuts);

        var sums = new double[fits.Size];
        if (round <= PrivateScale.Steps)
        {
            for (var patient = 0; patient < patients.PatientCount; patient++)
                scale.AddVotes(patients.GetRow(patient).Span, state.Weights, sums);
            return sums;
        }

        var scaled = patients.Standardise(scale.Read(state.Weights));
        scaled.SumClipped(state.Weights.AsSpan(..^scale.Size), fits.Unit, cuts).CopyTo(sums, 0);
        return sums;
    };
}
