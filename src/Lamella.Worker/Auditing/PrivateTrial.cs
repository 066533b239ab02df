namespace Lamella.Worker;

/// <summary>Tries a <see cref="PrivateRegression"/> in one place, to measure what its noise costs.</summary>
internal static class PrivateTrial
{
    private const int Draws = 3;

    /// <summary>The attack's time grows with the cube of the patients.</summary>
    private const int MaxAttacked = 1000;

    /// <summary>An epsilon whose noise changes no figure.</summary>
    private const double WithoutNoise = 1e5;

    /// <param name="unknown">The forecast without figures.</param>
    public static NoiseForecast Forecast(AuditedRegression regression, PrivateRegression method, NoiseForecast unknown)
    {
        List<Example> examples = [.. regression.Hospitals.SelectMany(hospital => hospital)];
        var patients = PrivateRegressionWork.ReadRows(examples, regression.GradientOf(examples));
        if (Measure(method.WithEpsilon(WithoutNoise), patients, seed: 0) is not { } exact)
            return unknown;
        var noisy = Enumerable.Range(1, Draws).Select(draw => Measure(method, patients, (ulong)draw));
        var attack = patients.Count <= MaxAttacked ? new PrivateAttack(method, patients).Measure(seed: 0) : null;
        return unknown with { WithoutNoise = exact, WithNoise = [.. noisy.OfType<double>()], Attack = attack };
    }

    /// <summary>Gets the exact figure of one draw: on the held-out patients if there are any, and else on all.</summary>
    public static double? Measure(PrivateRegression method, List<FitPatient> patients, ulong seed)
    {
        var state = new PrivateFit(method).Try(patients.FindAll(patient => !patient.IsHeldOut), seed);
        var heldOut = patients.FindAll(patient => patient.IsHeldOut);
        return Test(method, state, heldOut.Count > 0 ? heldOut : patients);
    }

    public static double? Test(PrivateRegression method, float[] state, List<FitPatient> patients)
    {
        var task = method.Model.Task;
        float[]? times = task is SurvivalTask ? [.. patients.Select(patient => (float)patient.Time)] : null;
        float[] outcomes = [.. patients.Select(patient => (float)patient.Outcome)];
        return MetricSet.For(task)
            .Primary.Compute(new ScoredPatients(outcomes, FoldModels.Score(method, state, patients), task.Outputs, times));
    }
}
