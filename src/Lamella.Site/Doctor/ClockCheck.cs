namespace Lamella.Site;

/// <summary>Compares the site's clock with the coordinator's.</summary>
/// <param name="probe">Connects to the coordinator.</param>
internal sealed class ClockCheck(CoordinatorProbe probe, TimeProvider time) : IDoctorCheck
{
    /// <summary>Maximum difference without a warning; the coordinator's answer is accurate to a second.</summary>
    public static readonly TimeSpan MaxGoodDifference = TimeSpan.FromSeconds(15);

    public string Name => "clock";

    public string? Prerequisite => "coordinator";

    public async Task<HealthFinding> RunAsync(CancellationToken cancellation)
    {
        var asked = time.GetUtcNow();
        if (await probe.GetServerTimeAsync(cancellation) is not { } there)
            return new HealthFinding(Name, HealthVerdict.Warn, "The coordinator did not send its time.");

        // The coordinator read its clock between request and answer.
        return Judge(asked + ((time.GetUtcNow() - asked) / 2) - there);
    }

    /// <summary>Judges how far this machine's clock is ahead of the coordinator's.</summary>
    internal static HealthFinding Judge(TimeSpan ahead)
    {
        var fault = ClockDifference.Describe(ahead);
        return ahead.Duration() > ClockDifference.Tolerance ? HealthFinding.Of("clock", fault)
            : ahead.Duration() > MaxGoodDifference ? new HealthFinding("clock", HealthVerdict.Warn, fault.Fault, fault.Remedy, fault.Code)
            : new HealthFinding("clock", HealthVerdict.Pass, fault.Fault);
    }
}
