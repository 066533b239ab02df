namespace Lamella.Federation;

/// <summary>Fits by least squares, on a scale on which most outcomes lie between -1 and 1.</summary>
/// <param name="outcome">Its variable, with the typical value and the spread.</param>
internal sealed class NumberOutcome(Variable outcome, StateLayout layout) : PrivateOutcome(outputs: 1, countCells: 2, layout)
{
    private const double SpreadsPerUnit = 2;

    /// <summary>Twice the true curvature halves the steps, which could otherwise swing between two similar scores.</summary>
    private const double Curvature = 2;

    public override double Unit => SpreadsPerUnit * outcome.Spread!.Value;

    public override double FirstWeight => 0.25;

    public override double UnitsPerLogit => 0.25;

    protected override double Origin => outcome.Typical!.Value;

    public override double[] GetResiduals(FitPatient patient, double[] linear) => [Scale(patient) - linear[0]];

    /// <summary>Gets the prediction in spreads from the typical value, because R² needs more than ranks.</summary>
    public override double[] Standardise(double[] linear, double[] centre, double deviation) => ToPrediction(linear);

    public override double[] ToPrediction(double[] linear) => [SpreadsPerUnit * linear[0]];

    protected override double GetBalance(double[] state) => 1;

    /// <summary>Divides the patient between two cells. Their sum counts her, and their difference is her outcome.</summary>
    protected override double[] Count(FitPatient patient)
    {
        var value = Math.Clamp(Scale(patient), -1, 1);
        return [(1 - value) / 2, (1 + value) / 2];
    }

    protected override ModelWithoutInputs FitWithoutInputs(double[] counts)
    {
        var patients = Math.Max(MinCount, counts.Sum());
        var mean = Math.Clamp((counts[1] - counts[0]) / patients, -1, 1);

        // Residuals are clipped at one spread. That loses less than the noise on a wider range would.
        return new ModelWithoutInputs(patients, [mean], Curvature, MaxResidualLength: 1 / SpreadsPerUnit);
    }

    private double Scale(FitPatient patient) => (patient.Outcome - Origin) / Unit;
}
