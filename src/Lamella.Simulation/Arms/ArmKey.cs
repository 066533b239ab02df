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
}
