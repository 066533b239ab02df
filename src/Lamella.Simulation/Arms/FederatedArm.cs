namespace Lamella.Simulation;

/// <summary>Runs a federated arm.</summary>
internal sealed class FederatedArm(ArmContext context, ArmKey key, StrategySpec spec)
{
    private readonly StudyProtocol protocol = context.Study.Protocol;
    private readonly InProcessFederation federation = context.Federation!;
    private readonly RunId run = new(context.Study.ProtocolSha256, spec.Name, key.Seed);

    /// <summary>Runs the rest of the arm.</summary>
    public async Task<(ArmModel Model, FinishedRun Run)> RunAsync(CancellationToken cancellation)
    {
        var rounds = RunLength.Rounds(protocol, spec);
        Directory.CreateDirectory(context.Handlers.FolderOf(run));
        var result = await federation.RunAsync(
            run,
            round => context.Progress.OnUnitFinished(key.Label, round.Round, rounds),
            cancellation);
        if (result.Status is RunStatus.Failed or RunStatus.Cancelled)
            throw Failed(result.Reason);

        var model = ReadModel(result);
        // After an interruption or an error, sites may still train. Their trainers then live until the federation has stopped.
        context.Handlers.Forget(run);
        return (model, result);
    }

    private ArmModel ReadModel(FinishedRun result)
    {
        var points = result.Rounds.Select(r => new CurvePoint(r.Round, r.Loss ?? double.NaN, r.HoldoutLoss)).ToList();
        using var file = federation.Blobs.OpenRead(result.Fits ?? result.Model);
        var weights = result.Fits is null
            ? Safetensors.Read(file, context.Shape.Finished, result.Model)
            : FoldModels.Read(protocol, run, file);
        return new ArmModel(result.Rounds.Count, weights, points);
    }

    private LamellaException Failed(string reason) => new(
        ErrorCodes.QuorumMissed, $"{key.Label}: {reason}",
        reason.StartsWith(ErrorCodes.TrainingDiverged, StringComparison.Ordinal)
            ? "Lower the learning rates, or scale the inputs; with a custom strategy, check its code."
            : "Fix the problems that the sites report, or lower quorum.sites in the protocol if the study can continue without them.");
}
