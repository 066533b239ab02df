namespace Lamella.Evidence;

/// <summary>Describes the totals from which a report's figures follow.</summary>
internal static class TallyTexts
{
    /// <summary>Says who adds some noise, and lists what a patient adds.</summary>
    public static string Describe(DossierSubject subject, string noise)
    {
        var plans = subject.Protocol.Plan.Methods.Select(method => method.Tally!).ToList();
        var rounds = plans.Max(plan => plan.Rounds);
        var sums = HeldOutTexts.IsAlone(subject)
            ? $"For each model, up to {rounds} sums give the report's figures. All members can read them. The hospital adds {noise}."
            : $"For each model, up to {rounds} masked sums give the report's figures. Half of the hospitals together add {noise}.";
        var analyses = ListAnalyses(subject.Protocol).Select(analysis => $"{ReportFormat.Capital(analysis)}.");
        var isPrivate = subject.Texts is GuaranteeTexts;
        var own = plans.SelectMany(plan => plan.All.Where(tally => plan.FindPrivate(tally.Group) is not null == isPrivate));
        var added = own.Select(tally => tally.Words).Where(words => words.Length > 0).Distinct();
        return string.Join(' ', [sums, .. isPrivate ? [] : analyses, $"A patient adds: {string.Join("; ", added)}."]);
    }

    /// <summary>Names the ratios, subgroups and risk groups of a study.</summary>
    public static IEnumerable<string> ListAnalyses(StudyProtocol protocol)
    {
        var analyses = protocol.Analyses!;
        if (analyses.AdjustFor is { } terms && (terms.Length > 0 || protocol.Inputs.Bags is not null))
            yield return $"{(protocol.Task is SurvivalTask ? "hazard" : "odds")} ratios of "
                + ReportFormat.List([.. protocol.Inputs.Bags is null ? [] : (string[])["the slide score"], .. terms]);
        if (protocol.Plan.Methods.Any(method => method.Tally!.SlideGain is not null))
            yield return "what the slide score adds to all clinical data";
        if (protocol.Plan.EarlierModel is not null)
            yield return "the comparison with the earlier model on the new patients";
        if (analyses.Subgroups is { } groups)
            yield return $"subgroups by {ReportFormat.List([.. groups.Select(group => group.Variable)])}";
        if (protocol.Plan.Methods[0].Tally!.Effects.RiskGroups is { } risks)
            yield return $"survival of {risks.Count} risk groups at the times {string.Join(", ", risks.Times)}";
    }
}
