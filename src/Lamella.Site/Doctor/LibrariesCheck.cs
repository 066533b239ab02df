namespace Lamella.Site;

/// <summary>Checks that a worker can load the native libraries for pictures, encoders and stores.</summary>
/// <param name="test">Gets which libraries the worker can load.</param>
internal sealed class LibrariesCheck(Func<Task<SelfTest>> test) : IDoctorCheck
{
    public string Name => "libraries";

    public string? Prerequisite => "sandbox";

    public bool HasTimeout => true;

    public async Task<HealthFinding> RunAsync(CancellationToken cancellation)
    {
        var faults = (await test()).LibraryFaults;
        if (faults.IsDefaultOrEmpty)
            return new HealthFinding(Name, HealthVerdict.Pass, "libvips, ONNX Runtime and SQLite load.");
        return new HealthFinding(Name, HealthVerdict.Fail, string.Join(' ', faults), LoaderFault.Remedy, ErrorCodes.EngineUnavailable);
    }
}
