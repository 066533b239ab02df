namespace Lamella.Coordinator;

/// <summary>Contains what stays the same during a run; a pure function of the protocol.</summary>
internal sealed record RunPlan
{
    public required RunId Run { get; init; }

    public required StudyProtocol Protocol { get; init; }

    public required IFederatedStrategy Strategy { get; init; }

    /// <summary>Gets the manifest of the whole model.</summary>
    public required ParameterManifest Model { get; init; }

    /// <summary>Gets the manifest of the shared part of the model.</summary>
    public required ParameterManifest Manifest { get; init; }

    /// <summary>Gets the number of training rounds.</summary>
    public required int TotalRounds { get; init; }

    /// <summary>Gets the <see cref="AveragedRegression"/> in a simulation, where the network has a ledger of its own.</summary>
    public float[]? Regression { get; init; }

    /// <exception cref="LamellaException">The protocol's model is invalid.</exception>
    public static RunPlan Of(StudyProtocol protocol, RunId run)
    {
        var method = protocol.Plan[run.Strategy];
        return new RunPlan
        {
            Run = run,
            Protocol = method.Model,
            Strategy = method.Strategy,
            Model = method.Shape.Manifest,
            Manifest = method.Shape.Manifest,
            TotalRounds = RunLength.Rounds(protocol, method.Spec),
        };
    }
}
