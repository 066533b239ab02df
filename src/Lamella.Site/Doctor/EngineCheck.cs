namespace Lamella.Site;

/// <summary>Checks that a worker can load the tensor engine.</summary>
/// <param name="test">Gets which libraries the worker can load.</param>
internal sealed class EngineCheck(Func<Task<SelfTest>> test) : IDoctorCheck
{
    public string Name => "engine";

    public string? Prerequisite => "sandbox";

    public bool HasTimeout => true;

    public async Task<HealthFinding> RunAsync(CancellationToken cancellation) =>
        (await test()).EngineFault is { } fault
        ? new HealthFinding(Name, HealthVerdict.Fail, fault, Code: ErrorCodes.EngineUnavailable)
        : new HealthFinding(Name, HealthVerdict.Pass, "The tensor engine (libtorch) loads.");
}
