namespace Lamella.Federation;

/// <summary>
/// What a private fit needs to know of its task: the model without inputs, and the residuals of a generalised linear model.
/// </summary>
internal abstract class PrivateOutcome(int outputs, int countCells, StateLayout layout)
{
    /// <summary>Noise must not bring a count near 0, since the fit divides by it.</summary>
    protected const double MinCount = 5;

    private const double CountShare = 0.02;

    private readonly int patients = layout.ReserveOne();
    private readonly int information = layout.ReserveOne();
    private readonly int maxResidualLength = layout.ReserveOne();
    private readonly Range intercepts = layout.Reserve(outputs);

    public int Outputs => outputs;

    /// <summary>Gets the model's output for each unit of the fit's linear predictor.</summary>
    public virtual double Unit => 1;

    /// <summary>Gets the weight of a standardised score in a typical model.</summary>
    public virtual double FirstWeight => 1;

    /// <summary>Gets the change of the linear predictor that is as large for this task as one logit is for two equal classes.</summary>
    public virtual double UnitsPerLogit => 1;

    /// <summary>Gets the model's output where the fit's linear predictor is 0.</summary>
    protected virtual double Origin => 0;

    public static PrivateOutcome Create(StudyProtocol model, StateLayout layout) => model.Task switch
    {
        SurvivalTask => new SurvivalOutcome(TallyPlan.ScaleOf(model), layout),
        RegressionTask => new NumberOutcome(TallyPlan.ScaleOf(model), layout),
        _ => new ClassOutcome(model.Task.Outputs, layout),
    };

    public FitSum Declare() => new(Round: 1, countCells, CountShare, "the number of patients and their outcomes")
    {
        Open = _ => Count,
        Apply = (state, total) =>
        {
            var fitted = FitWithoutInputs(total.Cells);
            state[patients] = fitted.Patients;
            state[information] = fitted.Patients * fitted.Variance;
            state[maxResidualLength] = fitted.MaxResidualLength;
            fitted.Intercepts.CopyTo(state.AsSpan(intercepts));
        },
    };

    public double CountPatients(double[] state) => state[patients];

    /// <summary>Gets the curvature of the summed loss along an intercept.</summary>
    public double GetInformation(double[] state) => state[information];

    public double[] ReadIntercepts(double[] state) => state[intercepts];

    public double ToOutput(double linear) => Origin + (Unit * linear);

    /// <summary>Gets a patient's residuals under the model without inputs, with a length of at most 1.</summary>
    public double[] GetFirstResiduals(double[] state, FitPatient patient) =>
        Vectors.Clip(GetRelativeResiduals(state, patient, ReadIntercepts(state)));

    /// <summary>Gets a patient's residuals as large as those of two equal classes, so that one rate serves every outcome.</summary>
    /// <param name="logits">What the inputs add to the model without inputs.</param>
    public double[] GetBalancedResiduals(double[] state, FitPatient patient, double[] logits)
    {
        var linear = ReadIntercepts(state);
        Vectors.AddMultiple(UnitsPerLogit, logits, linear);
        return Vectors.Multiply(GetResiduals(patient, linear), GetBalance(state));
    }

    /// <summary>Gets residuals relative to the longest that the model without inputs has.</summary>
    public double[] GetRelativeResiduals(double[] state, FitPatient patient, double[] linear) =>
        Vectors.Multiply(GetResiduals(patient, linear), 1 / state[maxResidualLength]);

    /// <summary>Converts linear predictors to log odds, a log hazard in one typical time, or spreads from the typical value.</summary>
    public abstract double[] ToPrediction(double[] linear);

    /// <summary>Gets the observed minus the expected outcome, for each output.</summary>
    public abstract double[] GetResiduals(FitPatient patient, double[] linear);

    /// <summary>Converts linear predictors to scores that rank patients as the model does, and are about standard normal.</summary>
    /// <param name="centre">The linear predictors of an average patient.</param>
    public virtual double[] Standardise(double[] linear, double[] centre, double deviation) => [(linear[0] - centre[0]) / deviation];

    /// <summary>Two equal classes have the variance 1/4.</summary>
    protected virtual double GetBalance(double[] state) => state[patients] / (4 * state[information]);

    protected abstract double[] Count(FitPatient patient);

    protected abstract ModelWithoutInputs FitWithoutInputs(double[] counts);

    /// <param name="Variance">The curvature of one patient's loss.</param>
    protected sealed record ModelWithoutInputs(double Patients, double[] Intercepts, double Variance, double MaxResidualLength);
}
