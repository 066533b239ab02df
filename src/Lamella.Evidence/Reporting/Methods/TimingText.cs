namespace Lamella.Evidence;

/// <summary>Says whether the protocol is older than the results. No other text may claim that something was fixed in advance.</summary>
internal static class TimingText
{
    public static string Describe(ReportView view)
    {
        if (view.Course.Seen is not { } seen)
            return "Lamella cannot tell whether the protocol was written before any results had been seen.";

        var fixing = view.Course.Deployment is { } ledger
            ? $"Entry {ledger.ProposalEntry} of the ledger fixed the protocol on {ledger.ProposalDate}, before any hospital approved it."
            : "";
        var owner = view.IsSimulated ? "project" : "federation";
        if (seen.Count == 0)
            return $"{fixing} The protocol was fixed before the {owner} had any result on this outcome.".TrimStart();

        var changes = seen.Changed.IsEmpty ? "The protocol is the same." : DescribeChanges(seen.Changed);
        return $"{fixing} The {owner} already had {ReportFormat.Count(seen.Count, "result")} on this outcome. {changes}".TrimStart();
    }

    /// <summary>Warns of choices among a pilot's results that were made with these in sight; null without any.</summary>
    public static ReportWarning? Warn(ReportView view)
    {
        var changed = view.Course.Seen?.Changed ?? [];
        var hasChosen = view.IsSimulated && changed.Any(part => part <= StudyPart.Margin);
        return hasChosen ? new(WarningKind.Change, DescribeChanges(changed)) { Brief = "The study changed after a result." } : null;
    }

    /// <summary>Says that a part is exploratory, after a space; empty unless it was changed.</summary>
    public static string Note(ReportView view, StudyPart part) =>
        view.Course.Seen?.Changed.Contains(part) is true ? $" {DescribeChanges([part])}" : "";

    private static string DescribeChanges(ImmutableArray<StudyPart> parts) =>
        $"After a result had been seen, {ReportFormat.List([.. parts.Select(Name)])} changed. What depends on that is exploratory.";

    private static string Name(StudyPart part) => part switch
    {
        StudyPart.PrimaryModel => "the primary model",
        StudyPart.Thresholds => "the thresholds or risk groups",
        StudyPart.Adjustment => "the variables for adjustment",
        StudyPart.Patients => "the choice of patients",
        StudyPart.Split => "the folds or seeds",
        StudyPart.Settings => "other settings",
        _ => $"the {part}".ToLowerInvariant(),
    };
}
