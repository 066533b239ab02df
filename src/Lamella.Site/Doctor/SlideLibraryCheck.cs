namespace Lamella.Site;

/// <summary>Checks that a worker can load the slide library.</summary>
/// <param name="test">Gets which libraries the worker can load.</param>
internal sealed class SlideLibraryCheck(Func<Task<SelfTest>> test) : IDoctorCheck
{
    public string Name => "slides";

    public string? Prerequisite => "sandbox";

    public bool HasTimeout => true;

    public async Task<HealthFinding> RunAsync(CancellationToken cancellation)
    {
        var tried = await test();
        if (tried.OpenSlide is { } version)
            return new HealthFinding(Name, HealthVerdict.Pass, $"OpenSlide {version}.");
        return new HealthFinding(Name, HealthVerdict.Warn, tried.OpenSlideFault ?? "The slide library OpenSlide is missing.",
            $"{SystemPackage.OpenSlide.Advice} Training on existing features does not need it.", ErrorCodes.SlideLibraryMissing);
    }
}
