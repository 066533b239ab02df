namespace Lamella.Evidence;

/// <summary>A hospital's own terms for a study; only its own dossier contains them.</summary>
/// <param name="Coordinator">The coordinator's address, host:port.</param>
/// <param name="Patients">How many of its patients the study uses, as text.</param>
/// <param name="Leak">What a trial attack recovered from its updates, as a sentence; null if none was run.</param>
/// <param name="Review">Hash of the review, used to approve the study.</param>
/// <param name="PolicyObjection">Why the policy forbids the study; null if it does not.</param>
/// <param name="BlockingReason">Why the site does not work on the study; null if it does.</param>
/// <param name="Worker">Where training runs and how it is confined, as text.</param>
/// <param name="IsConfined">True if training is confined.</param>
internal sealed record DossierHospital(SiteId Site, string Coordinator, SitePolicy Policy, string Cohort, string Patients, string? Leak,
    string Review, string? PolicyObjection, string? BlockingReason, string Worker, bool IsConfined)
{
    /// <summary>Gets who can be recognised as a training patient; null if it was not measured.</summary>
    public MembershipRisk? Membership { get; init; }

    /// <summary>Gets its other studies and confirmed keys; null if they are unknown.</summary>
    public DossierHistory? History { get; init; }

    internal HospitalSituation Situation { get; init; } = new();

    /// <summary>Gets <see cref="Patients"/> without their division into sets; null if that is unknown.</summary>
    internal string? PatientsInAll { get; init; }

    /// <summary>Gets the figures of its trial attacks. A program other than the site can give only <see cref="Membership"/>.</summary>
    internal HospitalTrial? Trial
    {
        get => field ?? (Membership is null ? null : new HospitalTrial(Membership.Patients, Leak: null, Membership));
        init;
    }

    /// <summary>Gets whether its steward can choose to send its own model.</summary>
    internal bool OffersOwnModel { get; init; }
}
