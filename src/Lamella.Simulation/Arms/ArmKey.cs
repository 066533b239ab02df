namespace Lamella.Simulation;

/// <summary>Identifies one arm of one seed.</summary>
/// <param name="Arm">The arm; see <see cref="ArmNames"/>.</param>
/// <param name="Strategy">Strategy of a federated arm; otherwise null.</param>
internal sealed record ArmKey(string Arm, string? Strategy, ulong Seed)
{
    /// <summary>Gets the name for people: strategy or arm, and seed.</summary>
    public string Label => $"{Strategy ?? Arm}, seed {Seed}";

    /// <summary>Gets the name of the arm's files, without extension.</summary>
    public string FileName => Path.GetFileNameWithoutExtension(PredictionsCsv.FileName(Arm, Strategy, Seed));

    /// <summary>Gets the arm, and the fine-tuned models that are made of it if the protocol asks for them.</summary>
    public ImmutableArray<ArmKey> WithFineTuned(StudyProtocol protocol) =>
        Arm == ArmNames.Federated && protocol.Baselines.FineTuned is true ? [this, this with { Arm = ArmNames.FineTuned }] : [this];

    /// <summary>
    /// Gets the arm that ends in the same model and needs no rounds: a federated regression ends where the pooled one does.
    /// </summary>
    public static ArmKey OfSameModel(ArmKey arm, StudyProtocol protocol) =>
        protocol.Plan.Regressions.Any(m => m.Name == arm.Strategy) ? new ArmKey(ArmNames.Pooled, null, arm.Seed) : arm;
}
