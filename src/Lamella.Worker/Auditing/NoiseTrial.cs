namespace Lamella.Worker;

/// <summary>Forecasts the accuracy of a regression with differential privacy, with and without the noise.</summary>
internal static class NoiseTrial
{
    public static NoiseForecast Run(AuditedRegression regression)
    {
        var metric = MetricSet.For(regression.Model.Task).Primary;
        var unknown = new NoiseForecast(regression.Method.Name, metric.Name, regression.PatientCount, null, []);
        if (regression.PatientCount < MembershipRisk.MinPatients || regression.Method is not PrivateTraining method)
            return unknown;
        return PrivateTrial.Forecast(regression, method, unknown);
    }
}
