namespace Lamella.Bench;

/// <summary>What a private model does for unseen patients, without any noise on the figures.</summary>
internal sealed class TrueFigures(PrivateTraining method, float[] state, List<FitPatient> patients)
{
    private readonly TaskSpec task = method.Model.Task;
    private readonly List<ReportPatient> scored = ReportPatient.Score(method.Schedule, state, patients);
    private double? gain, slope;

    public double Figure { get; } = PrivateTrial.Test(method, state, patients)!.Value;

    /// <summary>Gets how much better it is than the clinical model of the same fit.</summary>
    public double Gain => gain ??= Figure - MeasureClinical();

    /// <summary>Gets the first output's observed minus its expected mean.</summary>
    public double Excess => scored.Average(patient => task switch
    {
        RegressionTask => patient.Outcome - Unscale(patient.Predicted[0]),
        SurvivalTask => patient.Outcome - (Math.Exp(patient.Predicted[0]) * patient.Time / Scale.Typical!.Value),
        _ => (HeldOutDetails.HasClass(patient, output: 0) ? 1 : 0) - ScoreBins.ToProbability(patient.Predicted[0]),
    });

    /// <summary>Gets the calibration slope; of several classes, the mean of each one's against the others.</summary>
    public double Slope => slope ??= Enumerable.Range(0, task.Outputs).Average(FitSlope);

    private Variable Scale => TallyPlan.ScaleOf(method.Model);

    /// <summary>Gets the Kaplan-Meier estimate of the patients from a cut-off on.</summary>
    public double GetSurvival(double cut, double time)
    {
        var group = scored.Where(patient => patient.Predicted[0] >= cut).OrderBy(patient => patient.Time).ToList();
        return group.Index().Where(own => own.Item is { Outcome: 1 } && own.Item.Time <= time)
            .Aggregate(1.0, (survival, own) => survival * (1 - (1.0 / (group.Count - own.Index))));
    }

    private double Unscale(double spreads) => Scale.Typical!.Value + (Scale.Spread!.Value * spreads);

    private double MeasureClinical()
    {
        var outputs = patients.SelectMany(method.Schedule.Clinical!.OpenOutputs(Vectors.Widen(state))).Select(output => (float)output);
        return PrivateTrial.Compute(task, patients, OutputScores.Of(task, [.. outputs]))!.Value;
    }

    /// <summary>Fits a generalised linear model of the outcome on the prediction. Survival has a constant hazard.</summary>
    private double FitSlope(int output)
    {
        const int Width = 2;
        return LocalFit.Run(Width, Derive)[1]?.Value ?? double.NaN;

        double[] Derive(double[] coefficients)
        {
            var cells = new double[NewtonStep.CountCells(Width)];
            foreach (var patient in scored)
            {
                double[] x = [1, patient.Predicted[output]];
                var linear = NewtonStep.Dot(coefficients, x);
                var chance = ScoreBins.ToProbability(linear);
                var expected = task is SurvivalTask ? Math.Exp(linear) * patient.Time / Scale.Typical!.Value : 0;
                var (residual, weight) = task switch
                {
                    RegressionTask => (((patient.Outcome - Scale.Typical!.Value) / Scale.Spread!.Value) - linear, 1),
                    SurvivalTask => (patient.Outcome - expected, expected),
                    _ => ((HeldOutDetails.HasClass(patient, output) ? 1 : 0) - chance, chance * (1 - chance)),
                };
                NewtonStep.AddPatient(cells, x, residual, weight);
            }

            return cells;
        }
    }
}
