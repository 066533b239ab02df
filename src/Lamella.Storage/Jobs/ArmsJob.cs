using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>Shows what a simulation's models look at. The worker runs it as an <see cref="ExplainJob"/>.</summary>
internal sealed record ArmsJob : CasesJob
{
    /// <summary>Gets the hospital's part in the study.</summary>
    public required StudyUse Study { get; init; }

    /// <summary>Gets the seed of the training, which also drew the test patients.</summary>
    public required ulong Seed { get; init; }

    /// <summary>Gets the sums that scale the models' inputs; null if they need none.</summary>
    public ColumnSums? Totals { get; init; }

    /// <summary>Gets the hospitals from whose data the worker computes those sums; empty if they are given or not needed.</summary>
    public ImmutableArray<SimulatedHospital> ScaledBy { get; init; } = [];

    /// <summary>Gets the models; the first is the federated one.</summary>
    public required ImmutableArray<ArmFile> Models { get; init; }

    /// <summary>Gets the file of the study's results.</summary>
    public required string Results { get; init; }

    [JsonIgnore]
    public override IEnumerable<string> Reads => [.. base.Reads, .. ToModels().Reads];

    internal ResultModels ToModels() => new(Results, Seed, Models, Totals, ScaledBy);
}

/// <summary>The file of an arm's model.</summary>
internal sealed record ArmFile(string Arm, string File);
