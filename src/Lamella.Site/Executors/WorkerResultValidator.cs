namespace Lamella.Site;

/// <summary>Validates a worker's results, because the worker has read untrusted files.</summary>
internal static class WorkerResultValidator
{
    /// <summary>More patients than any hospital has.</summary>
    private const long MaxPatients = 1_000_000_000;

    /// <summary>Gets whether an update contains exactly what the order requests.</summary>
    public static bool IsValid(RoundOrder order, UpdateMade update, long received) =>
        IsHash(update.Update) && update.BytesReceived == received
        && update is { Samples: >= 0, FirstStep: >= 0, Steps: >= 0, HoldoutSamples: >= 0 }
        && (update.Loss is null || (order.Metrics.Contains(SiteMetrics.TrainingLoss) && double.IsFinite(update.Loss.Value)))
        && (update.HoldoutLoss is null ? update.HoldoutSamples == 0
            : order.Metrics.Contains(SiteMetrics.HoldoutLoss) && double.IsFinite(update.HoldoutLoss.Value));

    /// <summary>Gets whether scores belong to the study's task and contain no free text.</summary>
    public static bool IsValid(StudyProtocol protocol, ImmutableArray<SiteScore> scores, string model)
    {
        var metrics = MetricSet.For(protocol.Task).Metrics.Select(m => m.Name).ToList();
        var reason = MinimumCell.GetSuppressionReason(protocol.Task, new ScoredPatients([], [], protocol.Task.Outputs),
            protocol.Reporting.MinimumCell);
        string?[] reasons = [reason, StudyRecipe.WithheldScores];
        return scores.Length > 0 && scores[0].Model == model
            && scores.Select(s => s.Arm).SequenceEqual(ArmNames.ScoredBySites(protocol, trains: scores.Length > 1))
            && scores.All(s => s.Patients >= 0 && IsHash(s.Model)
                && !s.Metrics.IsDefault && s.Metrics.Select(m => m.Name).SequenceEqual(metrics)
                && (s.Withheld.Length == 0
                    || (reasons.Contains(s.Withheld) && s.Metrics.All(m => m is { Value: null, Low: null, High: null }))));
    }

    /// <summary>Gets whether a description matches the request.</summary>
    public static bool IsValid(CohortDescription cohort, StudyProtocol? protocol)
    {
        bool ArePlaces(ImmutableArray<int> places) => !places.IsDefault && places.All(p => p >= 0 && p < cohort.Patients.Length);
        return IsHash(cohort.Fingerprint) && !cohort.Patients.IsDefault && !cohort.Splits.IsDefault
            && cohort.Splits.Select(s => s.Seed).SequenceEqual(protocol?.Seeds ?? [])
            && cohort.Splits.All(s => s is { Train: >= 0 and <= MaxPatients, Test: >= 0 and <= MaxPatients, Trained: >= 0 }
                && ArePlaces(s.Trains) && ArePlaces(s.Tests) && ArePlaces(s.Summed))
            && cohort.Roster is null or { Patients.IsDefault: false, Slides.IsDefault: false, Draws.IsDefault: false }
            && (cohort.Groups ?? []).All(IsValid)
            && (cohort.Contract is null || IsHash(cohort.Contract))
            && cohort.Leak is null or { Rebuilt: >= 0, Patients: > 0 }
            && cohort.Membership is null or { Patients: >= 0, FromSums: null or (>= 0 and <= 100), FromModel: null or (>= 0 and <= 100) }
            && cohort.Membership?.WorstOutcomes is null or { OfMembers: >= 0 and <= 100, OfOthers: >= 0 and <= 100 }
            && cohort.Membership?.ModelOutcomes is null or { OfMembers: >= 0 and <= 100, OfOthers: >= 0 and <= 100 }
            && cohort.Membership?.RawOutcomes is null or { OfMembers: >= 0 and <= 100, OfOthers: >= 0 and <= 100 }
            && cohort.Membership?.Outcomes is null or { OfMembers: >= 0 and <= 100, OfOthers: >= 0 and <= 100 };
    }

    /// <summary>Gets whether findings contain no code of the worker's own, which would be sent to the coordinator.</summary>
    public static bool IsValid(CohortCheck check) =>
        !check.Faults.IsDefault && check.Faults.All(f => f is not null && KnownCodes.Contains(f.Code));

    private static bool IsValid(StampedPatients patients) => patients is { Names.IsDefault: false, Stamps: not null, Excluded: not null }
        && patients.Stamps.Values.All(stamps => stamps?.Length == patients.Names.Length);

    private static bool IsHash(string text) => text.Length == 2 * SHA256.HashSizeInBytes && text.All(char.IsAsciiHexDigitLower);
}
