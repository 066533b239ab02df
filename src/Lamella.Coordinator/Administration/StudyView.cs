using System.Text.Json.Serialization;

namespace Lamella.Coordinator;

/// <summary>Describes a study.</summary>
/// <param name="Study">Hash of the protocol.</param>
/// <param name="Name">Short name.</param>
/// <param name="Purpose">What the study is for.</param>
/// <param name="By">Who proposed the study.</param>
/// <param name="Runs">The runs, in the order in which they were queued.</param>
internal sealed record StudyView(string Study, string Name, string Purpose, string By, StudyStatus Status,
    IReadOnlyList<StudySiteView> Sites, IReadOnlyList<RunView> Runs)
{
    /// <summary>Gets the names of the models of a study with several; empty in a study with one.</summary>
    public IReadOnlyList<string> Models { get; init; } = [];

    /// <summary>Gets what the coordinator sees of the hospitals' updates.</summary>
    public string Disclosure { get; init; } = "";

    /// <summary>Gets whether differential privacy covers its models. Others go only to the proposer and the study's hospitals.</summary>
    public bool HasGuarantee { get; init; }

    /// <summary>Says what remains of a study with a retired recipe; null for any other.</summary>
    public string? Retired { get; init; }

    /// <summary>Describes the current attempt of a masked study; null for none.</summary>
    public string? Attempt { get; init; }

    /// <summary>Gets the warning of hospitals that withhold their totals; null for none.</summary>
    public string? Warning { get; init; }

    /// <summary>Gets whom the study waits for.</summary>
    [JsonInclude]
    internal IReadOnlyList<StudyWait> Waits { get; init; } = [];

    /// <summary>Gets the hospitals that cannot answer the study's question about tissue.</summary>
    [JsonInclude]
    internal IReadOnlyList<string> TissueRefusals { get; init; } = [];

    /// <summary>Gets whether the study has stopped, for a hospital or for an error of the coordinator.</summary>
    [JsonInclude]
    internal bool IsBlocked { get; init; }

    /// <summary>Gets whether every run has ended.</summary>
    public bool IsOver => !Status.IsOpen();

    /// <summary>Gets whether a run has ended with a model.</summary>
    internal bool HasModel => Runs.Any(run => run.Status is RunStatus.Completed or RunStatus.CompletedDegraded);

    /// <summary>Gets whether every connected site has sent its scores.</summary>
    public bool IsScored => Sites.All(s => !s.IsConnected || s.ScoresDue == 0);

    /// <summary>Gets whether a person has the proposer's name.</summary>
    internal bool IsBy(string name) => By.Equals(name, StringComparison.OrdinalIgnoreCase);

    /// <summary>Lists the hospitals that wait for a change to the study.</summary>
    internal List<StudySiteView> ListAskingSites() => IsOver ? [] : [.. Sites.Where(site => site.RequestedChange is not null)];
}
