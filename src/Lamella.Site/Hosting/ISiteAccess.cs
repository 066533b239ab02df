namespace Lamella.Site;

/// <summary>Gives access to a site's agent, whether the site is running or stopped.</summary>
internal interface ISiteAccess
{
    /// <summary>Runs an action with the agent on its thread, and returns the result.</summary>
    Task<T> RunAsync<T>(Func<SiteAgent, T> action);

    /// <summary>Waits until no work for a study is running.</summary>
    Task WhenIdleAsync(string study);
}
