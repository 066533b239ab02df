namespace Lamella.Testing;

/// <summary>Waits for what a running site does.</summary>
internal static class SiteHostExtensions
{
    /// <summary>Waits until a condition of the site's agent is true.</summary>
    public static Task WhenAsync(this SiteHost host, Func<SiteAgent, bool> holds) =>
        Eventually.HoldsAsync(() => host.RunAsync(holds).WaitAsync(Eventually.Longest));
}
