namespace Lamella.Evidence;

/// <summary>Bytes that one run of an arm sends over the network (in a simulation: would send), averaged over seeds.</summary>
/// <param name="Strategy">Its strategy, when federated.</param>
/// <param name="ToSites">Bytes of models sent to all sites.</param>
/// <param name="FromSites">Bytes of updates sent by all sites.</param>
internal sealed record ArmTraffic(string Arm, string? Strategy, long ToSites, long FromSites);
