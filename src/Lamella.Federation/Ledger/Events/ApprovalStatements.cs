namespace Lamella.Federation;

/// <summary>A person at the site approves the study, within limits.</summary>
/// <param name="Number">Number of the statement.</param>
/// <param name="Seen">Last head that the site saw.</param>
/// <param name="Study">Hash of the protocol that was read.</param>
/// <param name="Purpose">The approved purpose; must equal the proposal's.</param>
/// <param name="Metrics">Approved figures about patients.</param>
/// <param name="Approver">The person who approves.</param>
/// <param name="Role">Their role, e.g. "data steward".</param>
/// <param name="Expires">End of the approval, milliseconds since 1970 UTC; null: none.</param>
/// <param name="LeastSamples">Minimum number of training patients of an update.</param>
/// <param name="MostSamples">Maximum number of training patients of an update.</param>
/// <param name="Cohort">Salted SHA-256 of the approved cohort, which only the site can interpret; null: not disclosed.</param>
internal sealed record StudyApproved(
    SiteId Site, long Number, Head Seen, string Study, string Purpose, ImmutableArray<string> Metrics, string Approver, string Role,
    long? Expires, long LeastSamples, long MostSamples,
    string? Cohort = null)
    : SiteStatement(Site, Number, Seen)
{
    /// <summary>Gets the public key under which the site receives others' own models; null in a study that sends none.</summary>
    public string? ReceivingKey { get; init; }

    /// <summary>Gets whether the site's own model may go to the study's hospitals; null (and not written) if not.</summary>
    public bool? SendsOwnModel { get; init; }

    /// <summary>Gets whether an update may be based on this number of training patients.</summary>
    public bool Covers(long samples) => samples >= LeastSamples && samples <= MostSamples;

    /// <summary>Gets the reason why the approval does not cover an update; null if it does.</summary>
    public string? GetBlockingReason(UpdateSubmitted update) =>
        !Covers(update.Samples)
            ? $"it is based on {update.Samples} training patients; {LeastSamples} to {MostSamples} are approved"
        : update.Loss is not null && !Metrics.Contains(SiteMetrics.TrainingLoss) ? "the training loss is not approved"
        : update.HoldoutLoss is not null && !Metrics.Contains(SiteMetrics.HoldoutLoss) ? "the validation loss is not approved"
        : null;
}

/// <summary>A person at the site rejects the study.</summary>
/// <param name="Number">Number of the statement.</param>
/// <param name="Seen">Last head that the site saw.</param>
/// <param name="RefusedBy">The person who rejects it.</param>
/// <param name="Reason">The reason that the site gives.</param>
internal sealed record StudyRefused(SiteId Site, long Number, Head Seen, string Study, string RefusedBy, string Reason)
    : SiteStatement(Site, Number, Seen);

/// <summary>The site revokes its approval, with immediate effect even during a round.</summary>
/// <param name="Number">Number of the statement.</param>
/// <param name="Seen">Last head that the site saw.</param>
/// <param name="RevokedBy">The person who revokes it.</param>
/// <param name="Reason">The reason that the site gives.</param>
internal sealed record ApprovalRevoked(SiteId Site, long Number, Head Seen, string Study, string RevokedBy, string Reason)
    : SiteStatement(Site, Number, Seen);

/// <summary>The site checked the study on its own data. Not binding; numbers and error texts stay at the site.</summary>
/// <param name="Number">Number of the statement.</param>
/// <param name="Seen">Last head that the site saw.</param>
/// <param name="Code">Error code of the result; empty: passed.</param>
/// <param name="TrainingPatients">Training patients in the smallest split; null if the site's policy does not disclose them.</param>
internal sealed record DataChecked(SiteId Site, long Number, Head Seen, string Study, string Code, long? TrainingPatients)
    : SiteStatement(Site, Number, Seen);
