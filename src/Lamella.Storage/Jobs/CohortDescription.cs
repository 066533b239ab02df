using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>Describes a cohort to the site, which reads no table itself.</summary>
/// <param name="Fingerprint">SHA-256 of the cohort's salt, map, tables and bags, computed before parsing them.</param>
/// <param name="Patients">Names of the patients in the first table, made by <see cref="PatientPseudonym"/>; empty without a key.</param>
/// <param name="Splits">The study's split for each seed; empty without a study.</param>
/// <param name="Leak">What an attacker can reconstruct from updates; null if not tried or not possible.</param>
internal sealed record CohortDescription(string Fingerprint, ImmutableArray<string> Patients, ImmutableArray<SplitDescription> Splits,
    UpdateLeak? Leak)
{
    /// <summary>Gets who can be recognised as a training patient; null if it was not measured.</summary>
    public MembershipRisk? Membership { get; init; }

    /// <summary>Gets the number of the study's patients without those who have withdrawn consent; null if nobody has.</summary>
    public int? Remaining { get; init; }

    /// <summary>Gets the hash of the bags' contract; null unless the study scales them by noisy sums.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal string? Contract { get; init; }

    /// <summary>Gets the study's roster; null unless the job asks for it.</summary>
    [JsonInclude]
    internal Roster? Roster { get; init; }

    /// <summary>Gets the patients of each group's totals; null unless the study permits exact ones, and patients are named.</summary>
    [JsonInclude]
    internal ImmutableArray<StampedPatients>? Groups { get; init; }

    /// <summary>Gets the answers to <see cref="DescribeJob.Further"/>; null if there are none.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal ImmutableArray<CohortDescription>? Further { get; init; }
}

/// <summary>
/// Describes how a study splits a cohort under a seed. Includes patients who have since withdrawn consent, so that the others' positions do
/// not change. Patients are indexes into <see cref="CohortDescription.Patients"/>.
/// </summary>
/// <param name="Trained">Number of training patients of an update, without the validation set of early stopping.</param>
/// <param name="Summed">The patients of an exact sum, without those who withdrew consent.</param>
internal sealed record SplitDescription(ulong Seed, long Train, long Test, long Trained, ImmutableArray<int> Trains,
    ImmutableArray<int> Tests, ImmutableArray<int> Summed);
