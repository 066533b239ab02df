using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>The worker's result of a job, <c>out/result.json</c> of its folder. It has exactly one of the parts below.</summary>
/// <param name="Job">The job's id: SHA-256 of its <c>job.json</c>.</param>
internal sealed record JobResult(string Job)
{
    /// <summary>Gets why the job failed.</summary>
    public JobRefusal? Refusal { get; init; }

    /// <summary>Gets the update of a <see cref="RoundJob"/>.</summary>
    public UpdateMade? Update { get; init; }

    public ImmutableArray<SiteScore>? Scores { get; init; }

    /// <summary>Gets the cohort of a <see cref="DescribeJob"/>.</summary>
    public CohortDescription? Cohort { get; init; }

    /// <summary>Gets the findings of a <see cref="CheckJob"/>.</summary>
    public CohortCheck? Check { get; init; }

    /// <summary>Gets the result of a job on slides, tiles, a table or an encoder, as JSON.</summary>
    /// <remarks>Lamella writes and reads it through a typed <see cref="JobAnswer{T}"/>, unless it only passes it to a browser.</remarks>
    public JsonElement? Slides { get; init; }

    /// <summary>Gets the result of a <see cref="CasesJob"/>.</summary>
    public ModelApplied? Applied { get; init; }

    /// <summary>Gets the result of a <see cref="TilesJob"/>.</summary>
    public TilesRead? Tiles { get; init; }

    public SelfTest? SelfTest { get; init; }

    /// <summary>Gets whether there is exactly one part.</summary>
    [JsonIgnore]
    public bool IsComplete =>
        new object?[] { Refusal, Update, Scores, Cohort, Check, Slides, Applied, Tiles, SelfTest }.Count(part => part is not null) == 1;
}
