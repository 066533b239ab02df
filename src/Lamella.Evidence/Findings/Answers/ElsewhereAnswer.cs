namespace Lamella.Evidence;

/// <summary>Answers whether training together helps at hospitals that trained neither the federated model nor an own one.</summary>
internal static class ElsewhereAnswer
{
    public const string Method = "At the external hospitals, the federated model\u2019s figure was compared with the mean figure of the "
        + "largest hospitals\u2019 own models. The variance of this paired difference follows from each patient\u2019s influence on "
        + "all figures, so she counts once. Its interval uses Student\u2019s t, with Satterthwaite\u2019s degrees of freedom.";

    public const string RivalMethod = "Each of the largest hospitals\u2019 own models, and the ensemble, was tested for being better than "
        + "the federated model, at home and at any external hospitals. Together these one-sided tests have the level 2.5 % (Holm 1979).";

    private const string Question = "Does it help at other hospitals?";

    /// <returns>Null if the study has no own models to compare.</returns>
    public static ReportAnswer? Read(ReportView view)
    {
        if (!OwnModelComparer.Applies(view.Protocol))
            return null;

        if (Judge(view) is not { Value: not null } difference)
            return new ReportAnswer(Question, "Not tested.", [ExplainAbsence(view)], VerdictKind.Unknown);

        var models = ReportFormat.Count(difference.Hospitals!.Value, "own model");
        var evidence = $"At the external hospitals, the {view.MetricName} of the federated model minus the mean of {models} is "
            + $"{ReportFormat.DifferenceWithInterval(difference)}.";
        var reason = VerdictText.Explain(view.Study, difference);
        return new ReportAnswer(Question, GetHeadline(difference.Verdict), [evidence, reason], difference.Verdict);
    }

    /// <summary>Gets the difference with its final verdict; null if it was not tested.</summary>
    public static ArmDifference? Judge(ReportView view)
    {
        if (view.Figures.Elsewhere is not { Value: not null } difference)
            return view.Figures.Elsewhere;

        var beatsChance = view.Findings.Figures.Find(FigureKind.External)?.Low > ReportFormat.Chance(view.Metric);
        return VerdictRule.ApplyExceptions(difference, view.Figures.OverOwn?.IsUnfinished is true, isAtChance: !beatsChance);
    }

    /// <summary>Says where an own model or the ensemble does clearly better; null if none does.</summary>
    public static ReportWarning? WarnOfRivals(ReportView view)
    {
        if (view.Figures.BetterRivals is not { IsEmpty: false } rivals)
            return null;

        var each = rivals.Select(rival => $"{Name(rival)} did clearly better than the federated model {DescribePlace(rival)}: the "
            + $"federated {view.MetricName} minus its own is {ReportFormat.DifferenceWithInterval(rival)}.");
        var who = rivals.All(rival => rival.Rival.Kind == ArmKind.Ensemble) ? "The ensemble of own models" : "A hospital\u2019s own model";
        var text = $"{string.Join(' ', each)} This holds after Holm\u2019s correction for all such comparisons.";
        return new ReportWarning(WarningKind.Rival, text) { Brief = $"{who} did clearly better." };

        string Name(ArmDifference rival) =>
            rival.Rival.Site is { } site ? $"The own model of {view.SiteName(site.Value)}" : "The ensemble of the own models";
    }

    private static string DescribePlace(ArmDifference rival) => rival.Scope!.Value.Kind switch
    {
        FigureKind.External => "at the external hospitals",
        FigureKind.Hospital => "at home",
        _ => "at the training hospitals",
    };

    private static string GetHeadline(VerdictKind? verdict) => verdict switch
    {
        VerdictKind.Better => "Yes: there, the federated model is better than the own models on average.",
        VerdictKind.Worse => "No: there, the federated model is worse than the own models on average.",
        VerdictKind.NotInferior => "There, the federated model is not inferior to the own models, but is not shown to be better.",
        _ => "This study does not show a difference from the own models there.",
    };

    private static string ExplainAbsence(ReportView view)
    {
        if (view.Figures.Elsewhere is not null)
            return "The figure would describe a small group of external patients.";

        if (!view.Protocol.Plan.Groups.HeldOut.Contains(PatientGroup.External) || !view.Course.Cohorts.IsEmpty)
            return "That takes an external hospital in the protocol, because the federated model has trained at all others.";

        return view.IsSimulated ? "No hospital has a model of its own." : "No own model left its hospital.";
    }
}
