namespace Lamella.Evidence;

/// <summary>Describes the ways of training that only a simulation has. Each method gives no sentence if its way did not run.</summary>
internal static class BaselineText
{
    public static IEnumerable<string> DescribeLeftOut(ResultIndex results)
    {
        var leftOut = results.FindMain(PatientScope.MeanOfHospitals, ArmKind.LeftOut);
        if (leftOut?.Value is null || results.Metric == MetricNames.R2)
            yield break;

        yield return $"At hospitals that were left out of training, each in turn, the federated model reached {results.MetricName} "
            + $"{ReportFormat.Value(leftOut.Value)} (95 % interval {ReportFormat.Range(leftOut.Low, leftOut.High)}), averaged over "
            + $"{new HospitalShare(leftOut.Hospitals, results.Protocol)}.";
    }

    /// <param name="ensemble">The subject of the sentence about the ensemble.</param>
    public static IEnumerable<string> DescribeEnsembleAndPooled(ResultIndex results, string ensemble)
    {
        if (results.FindDifference(ArmKind.Ensemble, results.Main) is { Value: not null } fromEnsemble)
            yield return $"{ensemble} {Compare(results, fromEnsemble)}";
        if (results.FindDifference(ArmKind.Pooled, results.Main) is { Value: not null } fromPooled)
            yield return $"Pooling all data in one place, which only a simulation can do, {Compare(results, fromPooled)}";
    }

    private static string Compare(ResultIndex results, ArmDifference difference)
    {
        var reached = $"reached {ReportFormat.Value(results.Figures.Find(difference.Rival, results.MainScope)?.Value)}";
        if (difference.IsUnfinished)
        {
            var reason = difference.IsOverfitted ? "the model overfits" : "training had not come to its end";
            return $"{reached}; {reason}, so the difference says nothing.";
        }

        var finding = $"federated minus that is {ReportFormat.DifferenceWithInterval(difference)}";
        if (difference.Low is null)
            return $"{reached}; {finding}.";

        // The difference comes from the predictions, so it need not match a federated figure with noise.
        var hasNoise = results.Model.Source == FigureSource.Totals && !results.Model.ReadTotals()!.Totals.IsExact;
        var link = hasNoise ? ". Without the noise of the totals," : ";";
        var excludesZero = difference.Low > 0 || difference.High < 0;
        var conclusion = excludesZero ? "" : ", so the study does not show a difference";
        return $"{reached}{link} {finding}{conclusion}.";
    }
}
