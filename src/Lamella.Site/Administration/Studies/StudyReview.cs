using System.Text.Json.Serialization;

namespace Lamella.Site;

/// <summary>
/// Contains everything that an approval of a study depends on, as the site itself determined it. An approval names its hash, so people sign
/// exactly what they read.
/// </summary>
internal sealed record StudyReview
{
    /// <summary>Gets the hash of the study's protocol.</summary>
    public required string Study { get; init; }

    /// <summary>Gets the proposed purpose.</summary>
    public required string Purpose { get; init; }

    /// <summary>Gets the coordinator's address, host:port.</summary>
    public required string Coordinator { get; init; }

    public required string Cohort { get; init; }

    public required string Fingerprint { get; init; }

    /// <summary>Gets the number of patients that the study uses, for each seed.</summary>
    public required ImmutableArray<SplitSize> Patients { get; init; }

    /// <summary>Gets the number of excluded patients; <see cref="Patients"/> includes those since the first approval.</summary>
    public required int Withdrawn { get; init; }

    /// <summary>Gets the number of patients that the study uses without them; null if nobody is excluded.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Remaining { get; init; }

    /// <summary>Gets the ids of those whom <see cref="Patients"/> does not count. They stay in the site's process.</summary>
    internal ImmutableArray<string> Uncounted { get; init; } = [];

    /// <summary>Gets what a simulated attack found in the hospital's updates; null when the hospital sends none.</summary>
    public required UpdateLeak? Leak { get; init; }

    /// <summary>Gets who can be recognised as a training patient; null if it was not measured.</summary>
    public MembershipRisk? Membership { get; init; }

    /// <summary>Gets the text of the hospital's policy.</summary>
    public required string Policy { get; init; }

    /// <summary>Gets the version of the program, which determines the dossier's text.</summary>
    public required string Program { get; init; }

    /// <summary>
    /// Gets the number of the hospital's last answer to the study; null for none. After a revocation, an old review approves nothing.
    /// </summary>
    public long? LastAnswer { get; init; }

    /// <summary>Gets the fewest patients behind an update: training patients without the validation set.</summary>
    public long? MinTrained { get; init; }

    /// <summary>Gets the reason why the hospital's earlier releases forbid the study; null if they do not.</summary>
    public JobRefusal? ReleaseConflict { get; init; }

    /// <summary>Gets the number of training patients for the seed with the fewest.</summary>
    [JsonIgnore]
    public long MinPatients => Patients.Min(s => s.Train);

    /// <summary>Gets the number of training patients for the seed with the most.</summary>
    [JsonIgnore]
    public long MaxPatients => Patients.Max(s => s.Train);

    /// <summary>Finds why the steward cannot choose to send the hospital's own model; null if she can.</summary>
    internal string? FindOwnModelObstacle(StudyProtocol protocol, SiteId site, SitePolicy policy)
    {
        if (!OwnModelRules.CanSend(protocol, site, OwnModelRules.MinPatients))
            return "the study asks this hospital for none";

        var patients = Math.Min(MinTrained ?? MinPatients, Remaining ?? int.MaxValue);
        return patients < OwnModelRules.MinPatients
            ? $"it needs {OwnModelRules.MinPatients} training patients"
            : PolicyRules.OfOwnModel(policy);
    }

    /// <summary>Gets the most training patients that the site's updates will report.</summary>
    internal long GetReportedPatients(TrainingPlan plan) => plan.RoundsCounts ? MinTrained!.Value : MaxPatients;

    internal HospitalTrial GetTrial() => new(MinPatients, Leak, Membership);

    /// <summary>Gets the hash of the review: SHA-256, lower-case hex.</summary>
    [JsonIgnore]
    public string Hash => Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(this)));
}
