using System.Collections.Concurrent;

namespace Lamella.Transport;

/// <summary>
/// Knows each site's last upload over HTTP/1.1. That protocol has no pings and no answer in the middle of a body, so the site's next
/// request ends an upload whose connection is dead, and gets the error that interrupted it. Thread-safe.
/// </summary>
internal sealed class RunningUploads
{
    private readonly ConcurrentDictionary<SiteId, Upload> uploads = [];

    /// <summary>Records an upload, unless the site has another.</summary>
    /// <param name="abort">Closes its connection.</param>
    /// <returns>The upload; the caller ends it.</returns>
    public Upload Begin(SiteId site, Action abort)
    {
        var upload = new Upload(abort);
        uploads.AddOrUpdate(site, upload, (_, other) => other.Ended.IsCompleted ? upload : other);
        return upload;
    }

    /// <summary>Ends the site's last upload.</summary>
    /// <exception cref="LamellaException">The error that interrupted it; thrown once.</exception>
    public async Task EndAsync(SiteId site)
    {
        if (!uploads.TryRemove(site, out var upload))
            return;
        upload.Abort();
        if (await upload.Ended is { } fault)
            throw fault;
    }

    internal sealed class Upload(Action abort)
    {
        private readonly TaskCompletionSource<LamellaException?> ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task<LamellaException?> Ended => ended.Task;

        /// <summary>Records that the upload has closed its file.</summary>
        /// <param name="unanswered">The error that the site has not received; null for none.</param>
        public void End(LamellaException? unanswered)
        {
            lock (ended)
                ended.SetResult(unanswered);
        }

        /// <summary>Closes the connection, unless it has gone on to another request.</summary>
        public void Abort()
        {
            lock (ended)
            {
                if (!Ended.IsCompleted)
                    abort();
            }
        }
    }
}
