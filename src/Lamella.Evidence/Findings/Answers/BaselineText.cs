namespace Lamella.Evidence;

/// <summary>Describes the ways of training that only a simulation has. A way that did not run gets no sentence.</summary>
internal static class BaselineText
{
    public static IEnumerable<string> Describe(ReportView view)
    {
        ArmDifference? Find(ArmKind rival) => view.Figures.Differences
            .FirstOrDefault(difference => difference.Rival.Kind == rival && difference.Strategy == view.Findings.Model);

        if (Find(ArmKind.Ensemble) is { Value: not null } fromEnsemble)
            yield return $"Averaging the predictions of the hospitals\u2019 own models {Compare(view, fromEnsemble)}";
        if (Find(ArmKind.Pooled) is { Value: not null } fromPooled)
            yield return $"Pooling all data in one place, which only a simulation can do, {Compare(view, fromPooled)}";
    }

    private static string Compare(ReportView view, ArmDifference difference)
    {
        var reached = $"reached {ReportFormat.Value(view.Figures.Find(difference.Rival, PatientScope.Overall)?.Value)}";
        if (difference.IsUnfinished)
            return $"{reached}; a fit had not converged, so the difference says nothing.";

        var finding = $"{view.Setting.Manner} minus that is {ReportFormat.DifferenceWithInterval(difference)}";
        if (difference.Low is null)
            return $"{reached}; {finding}.";

        // The difference comes from the predictions, so it need not match a federated figure with noise.
        var hasNoise = !view.IsLocal && !view.Findings.Groups[0].Totals.IsExact;
        var link = hasNoise ? ". Without the noise of the totals," : ";";
        var excludesZero = difference.Low > 0 || difference.High < 0;
        var conclusion = excludesZero ? "" : ", so the study does not show a difference";
        return $"{reached}{link} {finding}{conclusion}.";
    }
}
