using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>
/// The result of a study's dry run on a hospital's own cohort. It stays at the hospital, except for a code that a person may send to the
/// coordinator.
/// </summary>
/// <param name="Splits">Patients of each seed's split; empty if they are unreadable.</param>
/// <param name="Dimension">Features per tile; null without bags, or if they are unreadable.</param>
/// <param name="Contract">Hash of the bags' contract; null in the same cases.</param>
/// <param name="StepSeconds">Seconds per training step on this machine; null if none succeeded.</param>
/// <param name="StudySeconds">Seconds for all rounds of all runs on this machine; null in the same case.</param>
/// <param name="Leak">What an attacker can reconstruct from the updates; null if there are none.</param>
/// <param name="Bytes">Disk space that the study needs besides the data, in bytes.</param>
/// <param name="Faults">Faults, in the order map and tables, bags, training.</param>
internal sealed record CohortCheck(
    ImmutableArray<SplitCount> Splits, int? Dimension, string? Contract, double? StepSeconds, double? StudySeconds, UpdateLeak? Leak,
    long Bytes, ImmutableArray<JobRefusal> Faults)
{
    /// <summary>Gets the fewest patients behind an update: training patients without the validation set; null if unknown.</summary>
    public long? MinTrained { get; init; }

    /// <summary>Gets the doubts about columns, each of which is also one of the <see cref="Faults"/>.</summary>
    public ImmutableArray<DataDoubt> Doubts { get; init; } = [];

    /// <summary>Gets the warning that the hospital's held-out patients are too few for the report's figure; null for none.</summary>
    public string? HeldOutWarning { get; init; }

    /// <summary>Gets the warnings about ids, exclusions and bags, and that a model may learn something else than the disease.</summary>
    [JsonInclude]
    internal ImmutableArray<string> SlideWarnings { get; init; } = [];

    /// <summary>Gets the doubts about ids, exclusions and bags that a steward can settle, or has settled, in the map.</summary>
    [JsonInclude]
    internal ImmutableArray<InventoryDoubt> Confirmable { get; init; } = [];

    /// <summary>Gets who can be recognised as a training patient; null if it was not measured.</summary>
    public MembershipRisk? Membership { get; init; }
}

/// <summary>Number of patients in a split, by class.</summary>
/// <param name="Train">Training patients of each class.</param>
/// <param name="Test">Test patients of each class.</param>
/// <param name="Drawn">Training patients including those who have since withdrawn consent: the number to disclose.</param>
/// <param name="Notes">What was excluded and why, with counts but no ids.</param>
internal sealed record SplitCount(ulong Seed, ImmutableSortedDictionary<string, long> Train, ImmutableSortedDictionary<string, long> Test,
    long Drawn, ImmutableArray<string> Notes);
