namespace Lamella.Coordinator;

/// <summary>Describes a federation to its administrators.</summary>
/// <param name="Address">The address that sites connect to.</param>
/// <param name="LedgerKey">The key that signs the ledger, SubjectPublicKeyInfo in base64.</param>
/// <param name="Health">Results of the coordinator's health checks.</param>
/// <param name="Invited">Sites with a valid, unused join code.</param>
/// <param name="Waiting">Sites that have joined and wait for admission.</param>
/// <param name="Studies">The studies, oldest first.</param>
internal sealed record FederationView(
    string Federation, string Address, string LedgerKey, long Entries, IReadOnlyList<HealthFinding> Health, IReadOnlyList<SiteView> Sites,
    IReadOnlyList<string> Invited, IReadOnlyList<string> Waiting,
    IReadOnlyList<StudyView> Studies)
{
    /// <summary>Gets why everything is paused, with the error code; null when nothing is.</summary>
    public string? Paused { get; init; }
}
