namespace Lamella.Site;

/// <summary>Describes work that a person has started in the console.</summary>
/// <param name="Title">What it does; it names no patient.</param>
/// <param name="Account">Who started it.</param>
internal sealed record SiteJob(string Id, string Title, string Account, DateTimeOffset Started)
{
    public SiteJobState State { get; init; }

    /// <summary>Gets the step that it is at; null if it has only one.</summary>
    public string? Stage { get; init; }

    /// <summary>Gets how far it is; null if it does not say.</summary>
    public JobProgress? Progress { get; init; }

    /// <summary>Gets what it has achieved; empty unless it is done.</summary>
    public string Outcome { get; init; } = "";

    /// <summary>Gets why it failed; null unless it did.</summary>
    public LocalFault? Fault { get; init; }
}

internal enum SiteJobState
{
    Running,
    Done,
    Failed,
    Cancelled,
}
