namespace Lamella.Evidence;

/// <summary>Says in plain language whether the federated model is better for the hospitals' patients than their own models.</summary>
internal static class VerdictText
{
    public const string Question = "Does training together help here?";

    /// <summary>An interval ends close to a limit if the distance is less than this share of its width.</summary>
    private const double CloseShare = 0.1;

    /// <param name="difference">The federated model minus the own models; null if unknown.</param>
    public static VerdictKind GetKind(ArmDifference? difference)
    {
        if (difference?.Value is null)
            return VerdictKind.Unknown;
        return difference.Verdict ?? VerdictKind.NotShown;
    }

    public static ReportAnswer Decline(params string[] reasons) =>
        new(Question, GetHeadline(VerdictKind.Unknown), reasons, VerdictKind.Unknown);

    /// <summary>Gets the answer, which says so where the federated model may be no better than chance.</summary>
    public static ReportAnswer Answer(ReportView view, ArmDifference difference, IReadOnlyList<string> sentences)
    {
        var protocol = view.Protocol;
        var kind = GetKind(difference);
        var hospitals = new HospitalShare(difference.Hospitals, view);
        var headline = GetHeadline(kind, hospitals, view.Setting.Manner);
        if (difference.IsAtChance)
        {
            var metric = MetricSet.For(protocol.Task).Primary.Name;
            var where = protocol.Plan.Groups.Further.IsEmpty ? "" : " among training patients";
            var doubt = $"{ReportFormat.Metric(metric)}{where} may be {ReportFormat.Chance(metric)} or lower";
            headline = kind == VerdictKind.Worse
                ? $"{headline.TrimEnd('.')}, and its {doubt}."
                : hospitals.Answer($"The comparison says little, because the {view.Setting.Manner} model\u2019s {doubt}.");
        }

        return new ReportAnswer(Question, headline, sentences, hospitals.Generalise(kind));
    }

    public static string GetHeadline(VerdictKind kind, HospitalShare hospitals = default, string manner = "federated") => kind switch
    {
        VerdictKind.Better => hospitals.Answer("Yes", DescribeAverage(manner, "better")),
        VerdictKind.Worse => hospitals.Answer("No", DescribeAverage(manner, "worse")),
        VerdictKind.NotInferior => hospitals.Answer(
            $"The {manner} model is not inferior to the hospitals\u2019 own models, but this study does not show that it is better."),
        VerdictKind.NotShown => hospitals.Answer(
            $"This study does not show whether the {manner} model is better for the hospitals\u2019 patients than their own models."),
        VerdictKind.Unknown => "This study cannot say whether training together helps.",
        _ => throw new ArgumentOutOfRangeException(nameof(kind)),
    };

    /// <summary>Says by which part of the protocol's rule a difference got its verdict.</summary>
    public static string Explain(StudyProtocol study, ArmDifference difference)
    {
        var reason = GetReason(study, difference);
        if (!EndsCloseToLimit(study, difference))
            return reason;
        return $"{reason} It ends close to the limit that decides: with other seeds the answer may differ.";
    }

    /// <summary>Says which differences a study without an answer could have shown.</summary>
    public static string DescribePower(ArmDifference difference)
    {
        if (difference.Detectable is not < 1)
            return "The interval includes 0. This study is too small to show a difference.";
        return $"The interval includes 0. A study of this size shows a true difference of {ReportFormat.Value(difference.Detectable)} in "
            + "4 of 5 cases; a smaller one may exist.";
    }

    private static string DescribeAverage(string manner, string comparative) =>
        $"on average over the hospitals, the {manner} model is {comparative} for their patients than their own models.";

    private static string GetReason(StudyProtocol study, ArmDifference difference)
    {
        if (difference.Verdict is VerdictKind.Better or VerdictKind.Worse)
            return "By the protocol\u2019s rule the interval must not include 0.";
        if (difference.IsUnfinished)
            return TrainingAdvice.ForUnfinished(study, difference);
        if (difference.Verdict == VerdictKind.NotInferior)
        {
            return $"The interval includes 0 and lies above \u2212{study.Reporting.Verdict!.Margin:0.###}, the difference that the "
                + "protocol calls unimportant.";
        }

        if (difference.IsAtChance)
            return "By the protocol\u2019s rule, a model that may be no better than chance is never called better or not inferior.";
        return DescribePower(difference);
    }

    private static bool EndsCloseToLimit(StudyProtocol study, ArmDifference difference)
    {
        var distance = difference.Verdict switch
        {
            VerdictKind.Better => difference.Low,
            VerdictKind.Worse => -difference.High,
            VerdictKind.NotInferior => difference.Low + study.Reporting.Verdict!.Margin,
            _ => null,
        };
        return distance < CloseShare * (difference.High - difference.Low);
    }
}
