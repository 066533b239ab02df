using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>Shows what the models of a simulated study's arms look at, on one hospital's test patients.</summary>
public sealed record ArmsJob : CasesJob
{
    /// <summary>Gets the hospital's part in the study.</summary>
    public required StudyUse Study { get; init; }

    /// <summary>Gets the seed of the training, which also drew the test patients.</summary>
    public required ulong Seed { get; init; }

    /// <summary>Gets the sums that scale the models' inputs; null if they need none.</summary>
    public ColumnSums? Totals { get; init; }

    /// <summary>Gets the models; the first is the federated one.</summary>
    public required ImmutableArray<ArmFile> Models { get; init; }

    /// <summary>Gets the file of the study's results.</summary>
    public required string Results { get; init; }

    [JsonIgnore]
    public override IEnumerable<string> Reads => [.. base.Reads, Results, .. Models.Select(m => m.File)];
}

/// <summary>The file of an arm's model.</summary>
public sealed record ArmFile(string Arm, string File);
