namespace Lamella.Coordinator;

/// <summary>Describes a site's progress in a round.</summary>
/// <param name="Step">Finished steps.</param>
/// <param name="Steps">Number of steps of the round at this site.</param>
internal sealed record SiteWorkView(string Strategy, ulong Seed, int Round, long Step, long Steps);
