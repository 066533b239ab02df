namespace Lamella.Evidence;

/// <summary>Warns of predictors that give away the outcome.</summary>
internal static class LeakWarning
{
    private const double TooGoodAuc = 0.95, TooGoodConcordance = 0.88, TooGoodFit = 0.9;

    /// <summary>Gets the warning; null if there is no reason for one.</summary>
    public static string? Of(ReportModel model)
    {
        var patients = model.Patients;
        var variables = model.Protocol.Inputs.Clinical.Select(name => model.Protocol.Dictionary.First(v => v.Name == name)).ToList();
        var found = OutcomeLeak.FindAll(model.Protocol.Task,
            [.. variables.Select((v, i) => (v, patients.Select(p => p.Values[i]).ToArray()))],
            [.. patients.Select(p => p.Outcome)], [.. patients.Select(p => p.Time)]);
        var leaks = string.Join("; ",
            from judged in variables.Zip(found)
            where judged.Second is { IsLikely: true }
            group judged.First.Name by judged.Second!.Reason into names
            select $"{string.Join(", ", names)} ({names.Key})");
        return leaks.Length == 0 ? null
            : $"Warning: the results may be far too good, because a predictor may give away the outcome: {leaks}. "
                + "Set knownAt: later for each one that is unknown at diagnosis.";
    }

    /// <summary>
    /// Warns of a figure that clinical data rarely reach honestly, and names the predictor behind it; null for any other.
    /// </summary>
    /// <param name="folder">The folder of the model's results.</param>
    internal static string? OfFigure(string folder, ReportModel model)
    {
        var summary = model.Figures.Find(ArmId.Federated(model.Name), PatientScope.Overall);
        var figure = summary?.Value;

        // The noise of differential privacy alone can lift a figure that far, but not its whole interval.
        var judged = model.Protocol.IsPrivate ? summary?.Low : figure;
        var tooGood = model.Figures.Metric switch
        {
            MetricNames.Auc => TooGoodAuc,
            MetricNames.CIndex => TooGoodConcordance,
            _ => TooGoodFit,
        };
        if (judged is null || judged < tooGood)
            return null;

        var strongest = CoefficientTable.FindStrongest(folder, model);
        if (strongest is null)
            return null;

        var metric = ReportFormat.Metric(model.Figures.Metric);
        return $"Warning: clinical data rarely reach {metric} {figure:0.00} for an outcome that lies in the future. The model "
            + $"rests most on {strongest}. If that is unknown at diagnosis, set knownAt: later for it, and repeat the study.";
    }
}
