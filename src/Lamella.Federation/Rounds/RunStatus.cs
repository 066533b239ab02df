namespace Lamella.Federation;

/// <summary>The status of a run. A run with missing sites never looks like a success.</summary>
internal enum RunStatus
{
    /// <summary>More rounds follow.</summary>
    Running,

    /// <summary>Requested, and not started.</summary>
    Queued,

    /// <summary>Below quorum; the reason names the missing sites.</summary>
    Waiting,

    /// <summary>Every round was complete.</summary>
    Completed,

    /// <summary>Finished, but some rounds lacked a site.</summary>
    CompletedDegraded,

    /// <summary>A round missed its quorum, or an error occurred.</summary>
    Failed,

    /// <summary>A person cancelled it.</summary>
    Cancelled,
}
