namespace Lamella.Worker;

/// <summary>Tries a <see cref="PrivateTraining"/> in one place, to measure what its noise costs.</summary>
internal static class PrivateTrial
{
    private const int Draws = 3;

    /// <summary>The attack's time grows with the cube of the patients.</summary>
    private const int MaxAttacked = 1000;

    /// <summary>An epsilon whose noise changes no figure.</summary>
    private const double WithoutNoise = 1e5;

    /// <param name="unknown">The forecast without figures.</param>
    public static NoiseForecast Forecast(AuditedRegression regression, PrivateTraining method, NoiseForecast unknown)
    {
        List<Example> examples = [.. regression.Hospitals.SelectMany(hospital => hospital)];
        var patients = FitPatients.Read(method, examples);
        if (method.IsNetwork)
            return ForecastNetwork(method, patients, unknown);

        if (Measure(method.WithEpsilon(WithoutNoise), patients, seed: 0) is not { } exact)
            return unknown;
        var noisy = Enumerable.Range(1, Draws).Select(draw => Measure(method, patients, (ulong)draw));
        var attack = patients.Count <= MaxAttacked ? new PrivateAttack(method, patients).Measure(seed: 0) : null;
        return unknown with { WithoutNoise = exact, WithNoise = [.. noisy.OfType<double>()], Attack = attack };
    }

    /// <summary>Gets the exact figure of one draw: on the held-out patients if there are any, and else on all.</summary>
    public static double? Measure(PrivateTraining method, List<FitPatient> patients, ulong seed)
    {
        var state = new PrivateFit(method).Try(patients.FindAll(patient => !patient.IsHeldOut), seed);
        var heldOut = patients.FindAll(patient => patient.IsHeldOut);
        return Test(method, state, heldOut.Count > 0 ? heldOut : patients);
    }

    public static double? Test(PrivateTraining method, float[] state, List<FitPatient> patients) =>
        Compute(method.Model.Task, patients, FoldModels.Score(method, state, patients));

    /// <summary>Computes the task's first metric from the patients' scores, [patients, outputs].</summary>
    public static double? Compute(TaskSpec task, List<FitPatient> patients, float[] scores)
    {
        float[]? times = task is SurvivalTask ? [.. patients.Select(patient => (float)patient.Time)] : null;
        float[] outcomes = [.. patients.Select(patient => (float)patient.Outcome)];
        return MetricSet.For(task).Primary.Compute(new ScoredPatients(outcomes, scores, task.Outputs, times));
    }

    /// <summary>A network takes long, so it gets one draw. Every fourth patient tests it.</summary>
    private static NoiseForecast ForecastNetwork(PrivateTraining method, List<FitPatient> patients, NoiseForecast unknown)
    {
        List<FitPatient> divided = [.. patients.Select((patient, index) => patient with { IsHeldOut = index % 4 == 0 })];
        if (Measure(method, divided, seed: 1) is not { } noisy)
            return unknown;

        return unknown with { WithoutNoise = Measure(method.WithEpsilon(WithoutNoise), divided, seed: 0), WithNoise = [noisy] };
    }
}
