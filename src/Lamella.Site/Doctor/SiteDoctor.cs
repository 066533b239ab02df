namespace Lamella.Site;

/// <summary>Runs checks one after the other, each with a timeout.</summary>
/// <param name="time">Clock for the timeout.</param>
/// <param name="timeout">Maximum duration of a check that has no timeout of its own.</param>
internal sealed class SiteDoctor(TimeProvider time, TimeSpan timeout)
{
    /// <summary>Default maximum duration of a check.</summary>
    public static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(15);

    /// <summary>Runs the checks; skips those whose prerequisite did not pass.</summary>
    /// <param name="report">Gets each finding at once; null for none.</param>
    public async Task<IReadOnlyList<HealthFinding>> RunAsync(IEnumerable<IDoctorCheck> checks, CancellationToken cancellation,
        Action<HealthFinding>? report = null)
    {
        var findings = new List<HealthFinding>();
        foreach (var check in checks)
        {
            var before = check.Prerequisite is null ? null : findings.Find(f => f.Check == check.Prerequisite);
            findings.Add(before is { Verdict: HealthVerdict.Fail or HealthVerdict.NotTried }
                ? new HealthFinding(check.Name, HealthVerdict.NotTried, $"Skipped: '{before.Check}' must pass first.")
                : await RunAsync(check, cancellation));
            report?.Invoke(findings[^1]);
        }

        return findings;
    }

    private async Task<HealthFinding> RunAsync(IDoctorCheck check, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        try
        {
            // A check that blocks its thread must not block this one.
            return await Task.Run(() => check.RunAsync(limit.Token), cancellation)
                .WaitAsync(check.HasTimeout ? Timeout.InfiniteTimeSpan : timeout, time, cancellation);
        }
        catch (LamellaException fault)
        {
            return HealthFinding.Of(check.Name, fault);
        }
        catch (TimeoutException)
        {
            await limit.CancelAsync();
            return new HealthFinding(check.Name, HealthVerdict.Fail, $"No answer within {timeout.TotalSeconds:0} seconds.",
                "Check whether a firewall drops the connection, or a network share does not respond.");
        }
    }
}
