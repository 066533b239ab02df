namespace Lamella.Evidence;

/// <summary>Answers whether training together helps at hospitals that trained neither the federated model nor an own one.</summary>
internal static class ElsewhereAnswer
{
    private const string Question = "Does training together help at other hospitals?";

    /// <returns>Null if the study has no own models to compare.</returns>
    public static ReportAnswer? Read(ReportView view)
    {
        if (!OwnModelRules.HasOwnModels(view.Protocol))
            return null;

        if (Judge(view) is not { Value: not null } difference)
        {
            string[] ofCohorts = view.Course.Cohorts.IsEmpty ? [] : ["The external patients did not test the hospitals\u2019 own models."];
            return new ReportAnswer(Question, "Not tested.", [.. ofCohorts, ExplainAbsence(view)], VerdictKind.Unknown);
        }

        var models = ReportFormat.Count(difference.Hospitals!.Value, "own model");
        var evidence = $"{Locate(view)}, the {view.MetricName} of the {view.Setting.Manner} model minus the mean of {models} is "
            + $"{ReportFormat.DifferenceWithInterval(difference)}.";
        var reason = VerdictText.Explain(view.Study, difference);
        var headline = GetHeadline(difference.Verdict, view.Setting.Manner);
        return new ReportAnswer(Question, headline, [evidence, .. DescribeCoverage(view, difference), reason], difference.Verdict);
    }

    public static string DescribeMethod(ReportView view)
    {
        var compared = $"{Locate(view)}, the {view.Setting.Manner} model\u2019s figure was compared with the mean figure of the largest "
            + "hospitals\u2019 own models";
        const string Variance = "The variance of this paired difference follows from each patient\u2019s influence on all figures, so she "
            + "counts once.";
        if (!view.IsSimulated)
            return $"{compared}, as far as they were sent. {Variance} The hospitals were weighted by their patients.";

        return IsLeftOut(view)
            ? $"{compared}, of those that had trained on none of that fold. {Variance} It was doubled, as in a cross-validation."
            : $"{compared}. {Variance} Its interval uses Student\u2019s t, with Satterthwaite\u2019s degrees of freedom.";
    }

    public static string DescribeRivalMethod(ReportView view) =>
        "Each of the largest hospitals\u2019 own models, and the ensemble, was tested for being better than the "
        + $"{view.Setting.Manner} model, at home and at any external hospitals. Together these one-sided tests have the level 2.5 % "
        + "(Holm 1979).";

    /// <summary>Gets the difference with its final verdict; null if it was not tested.</summary>
    public static ArmDifference? Judge(ReportView view)
    {
        if (view.Figures.Elsewhere is not { Value: not null } difference)
            return view.Figures.Elsewhere;

        var low = IsLeftOut(view) ? view.Figures.LeftOut?.Low : view.FindAccuracy(FigureKind.External)?.Low;
        var beatsChance = low > ReportFormat.Chance(view.Metric);
        return VerdictRule.ApplyExceptions(difference, view.Figures.OverOwn?.IsUnfinished is true, isAtChance: !beatsChance);
    }

    /// <summary>Says where an own model or the ensemble does clearly better; null if none does.</summary>
    public static ReportWarning? WarnOfRivals(ReportView view)
    {
        if (view.Figures.BetterRivals is not { IsEmpty: false } rivals)
            return null;

        var manner = view.Setting.Manner;
        var each = rivals.Select(rival => $"{Name(rival)} did clearly better than the {manner} model {DescribePlace(rival)}: the "
            + $"{manner} {view.MetricName} minus its own is {ReportFormat.DifferenceWithInterval(rival)}.");
        var who = rivals.All(rival => rival.Rival.Kind == ArmKind.Ensemble) ? "The ensemble of own models" : "A hospital\u2019s own model";
        var text = $"{string.Join(' ', each)} This holds after Holm\u2019s correction for all such comparisons.";
        return new ReportWarning(WarningKind.Rival, text) { Brief = $"{who} did clearly better." };

        string Name(ArmDifference rival) =>
            rival.Rival.Site is { } site ? $"The own model of {view.SiteName(site.Value)}" : "The ensemble of the own models";
    }

    /// <summary>Between real hospitals, a small or late one is not in the figure.</summary>
    private static IEnumerable<string> DescribeCoverage(ReportView view, ArmDifference difference)
    {
        if (view.IsSimulated)
            yield break;

        var external = view.Protocol.Plan.Groups.ListSites(PatientGroup.External);
        var tested = view.Figures.Arms.Where(figure => figure.Arm.Kind == ArmKind.OwnModel).Select(figure => figure.Scope.Site).ToList();
        var count = external.Count(site => tested.Contains(site));
        if (count < external.Length)
            yield return $"It covers only {count} of the {external.Length} external hospitals, with {difference.Patients:N0} patients.";
    }

    private static bool IsLeftOut(ReportView view) => view.Figures.Elsewhere?.Scope == PatientScope.WithinHospitals;

    private static string Locate(ReportView view) =>
        IsLeftOut(view) ? "At hospitals that were left out in turn" : "At the external hospitals";

    private static string DescribePlace(ArmDifference rival) => rival.Scope!.Value.Kind switch
    {
        FigureKind.External => "at the external hospitals",
        FigureKind.Hospital => "at home",
        _ => "at the training hospitals",
    };

    private static string GetHeadline(VerdictKind? verdict, string manner) => verdict switch
    {
        VerdictKind.Better => $"Yes: there, the {manner} model is better than the own models on average.",
        VerdictKind.Worse => $"No: there, the {manner} model is worse than the own models on average.",
        VerdictKind.NotInferior => $"There, the {manner} model is not inferior to the own models, but is not shown to be better.",
        _ => "This study does not show a difference from the own models there.",
    };

    private static string ExplainAbsence(ReportView view)
    {
        if (view.Figures.Elsewhere is not null && !view.IsSimulated)
            return "No external hospital has given such a figure.";
        if (view.Figures.Elsewhere is not null)
            return "The figure would describe a small group of external patients.";

        if (view.Protocol.ExternalPrivacy is not null)
            return "With differential privacy, the external hospitals test only the primary model.";

        var hasExternal = view.Protocol.Plan.Groups.HeldOut.Contains(PatientGroup.External) && view.Protocol.AddedCohorts.IsEmpty;
        if (!hasExternal && view.Setting.IsPooled)
            return "That takes three hospitals that train, some of them with enough patients for a model of their own.";
        if (!hasExternal)
            return "That takes an external hospital in the protocol, because the federated model has trained at all others.";

        return view.IsSimulated
            ? "No hospital has a model of its own."
            : "No own model was tested at another hospital. Only that of the primary model can leave, if a steward chooses so.";
    }
}
