namespace Lamella.Coordinator;

/// <summary>Describes a run.</summary>
/// <param name="Rounds">Number of planned rounds.</param>
/// <param name="Loss">Training loss of the last recorded round; null when the sites do not report it.</param>
/// <param name="Model">SHA-256 of the current model; empty before the run starts.</param>
/// <param name="Waiting">The reason why the run is waiting; empty when it is not.</param>
internal sealed record RunView(string Strategy, ulong Seed, RunStatus Status, int Round, int Rounds, double? Loss, string Model,
    string Waiting)
{
    /// <summary>Gets the SHA-256 of the sums that scale the model's inputs; null without any.</summary>
    public string? Scaling { get; init; }
}
