namespace Lamella.Site;

/// <summary>Tests the worker's sandbox.</summary>
/// <param name="detect">Tests the sandbox.</param>
/// <param name="allowsUnconfinedWork">Whether the hospital's policy allows workers without a sandbox.</param>
internal sealed class SandboxCheck(Func<WorkerSandbox> detect, Func<bool> allowsUnconfinedWork) : IDoctorCheck
{
    public string Name => "sandbox";

    public string? Prerequisite => SettingsCheck.CheckName;

    public Task<HealthFinding> RunAsync(CancellationToken cancellation) => Task.FromResult(Judge(detect(), allowsUnconfinedWork()));

    /// <summary>Judges the result of a test.</summary>
    internal static HealthFinding Judge(WorkerSandbox found, bool allowsUnconfinedWork) =>
        found.GetBlockingFault(allowsUnconfinedWork) is { } fault ? HealthFinding.Of("sandbox", fault)
        : found.IsActive ? new("sandbox", HealthVerdict.Pass, found.Description)
        : new("sandbox", HealthVerdict.Warn, found.Describe(allowsUnconfinedWork: true),
            "Training runs with all permissions of this account.");
}
