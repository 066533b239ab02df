namespace Lamella.Evidence;

/// <summary>Says what is predicted, and how often it occurred.</summary>
internal static class OutcomeText
{
    /// <param name="group">The patients whose outcomes are counted; null for none.</param>
    public static IEnumerable<string> Describe(StudyProtocol protocol, GroupFindings? group)
    {
        var words = new StudyWords(protocol);
        yield return $"Outcome: {words.Outcome}.";
        if (group is null)
            yield break;
        var about = group.IsExact ? "" : "about ";
        if (!group.Outcomes.IsEmpty)
            yield return $"Of these patients, {about}{CountOutcomes(protocol, group)}.";
        if (DescribeFollowUp(protocol, group) is { } followUp)
            yield return followUp;
        if (group.MedianSurvival is { } median)
            yield return $"The median survival was about {TimeUnit.Of(protocol).Describe(median)}.";
    }

    public static string? DescribeFollowUp(StudyProtocol protocol, GroupFindings group)
    {
        if (group.MedianFollowUp is not { } median)
            return null;
        return $"The median follow-up was about {TimeUnit.Of(protocol).Describe(median)} (reverse Kaplan-Meier method).";
    }

    private static string CountOutcomes(StudyProtocol protocol, GroupFindings group)
    {
        var counts = group.Outcomes;
        if (protocol.Task is SurvivalTask)
            return $"{counts[1]:#,0} had the event";
        if (protocol.Task is MulticlassTask several)
            return ReportFormat.List([.. counts.Zip(several.Classes, (count, name) => $"{count:#,0} had {ReportFormat.Quote(name)}")]);
        var words = new StudyWords(protocol);
        return $"{counts[1]:#,0} had {ReportFormat.Quote(words.PositiveClass)} and {counts[0]:#,0} had "
            + ReportFormat.Quote(words.NegativeClass);
    }
}
