namespace Lamella.Site;

/// <summary>Checks one thing that a site needs.</summary>
internal interface IDoctorCheck
{
    string Name { get; }

    /// <summary>Gets the name of the check that must pass first; null for none.</summary>
    string? Prerequisite { get; }

    /// <summary>Gets whether the check has a timeout of its own; the others get the doctor's.</summary>
    bool HasTimeout => false;

    /// <exception cref="LamellaException">The check failed with an error code.</exception>
    Task<HealthFinding> RunAsync(CancellationToken cancellation);
}
