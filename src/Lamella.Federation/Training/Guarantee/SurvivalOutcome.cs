namespace Lamella.Federation;

/// <summary>A constant hazard, whose loss has one term for each patient. Cox's loss would mix the patients.</summary>
/// <param name="time">The variable of the follow-up, with its typical value.</param>
internal sealed class SurvivalOutcome(Variable time, StateLayout layout) : PrivateOutcome(outputs: 1, countCells: 3, layout)
{
    /// <summary>Follow-up ends after so many typical times, which is the fit's unit of time.</summary>
    private const double Horizon = 3;

    public override double FirstWeight => 0.5;

    /// <summary>Gets the change to the model's unit of time, which is one typical time.</summary>
    protected override double Origin => -Math.Log(Horizon);

    public override double[] GetResiduals(FitPatient patient, double[] linear) =>
        [CountEvent(patient) - (Math.Exp(linear[0]) * GetExposure(patient))];

    public override double[] ToPrediction(double[] linear) => [ToOutput(linear[0])];

    protected override double[] Count(FitPatient patient) =>
        Vectors.Multiply([1, CountEvent(patient), GetExposure(patient)], 1 / Math.Sqrt(3));

    protected override ModelWithoutInputs FitWithoutInputs(double[] counts)
    {
        var totals = Array.ConvertAll(counts, count => Math.Max(MinCount, count * Math.Sqrt(3)));
        var eventShare = Math.Min(1, totals[1] / totals[0]);
        var hazard = totals[1] / totals[2];
        return new ModelWithoutInputs(totals[0], [Math.Log(hazard)], eventShare, MaxResidualLength: Math.Max(eventShare, 1 - eventShare));
    }

    private double CountEvent(FitPatient patient) => GetExposure(patient) < 1 ? patient.Outcome : 0;

    private double GetExposure(FitPatient patient) => Math.Min(1, patient.Time / (Horizon * time.Typical!.Value));
}
