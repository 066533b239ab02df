namespace Lamella.Bundles;

/// <summary>What a bundle installs: a site or the coordinator.</summary>
/// <param name="Name">Its name on the command line.</param>
/// <param name="Project">The project to publish, and the name of its program.</param>
/// <param name="Service">The program that runs the service and the role's own verbs; it cannot open a slide.</param>
/// <param name="HasSlides">True to include the slide library and bubblewrap.</param>
/// <param name="Megabytes">Disk space needed for the build, and at most the same for the archive.</param>
internal sealed record BundleRole(string Name, string Project, string Service, bool HasSlides, int Megabytes)
{
    /// <summary>Gets the role of a hospital's site.</summary>
    public static BundleRole Site { get; } = new("site", "Lamella.Cli", "Lamella.Site.Program", HasSlides: true, Megabytes: 1500);

    /// <summary>Gets the role of the coordinator, without tensor engine and slide library.</summary>
    public static BundleRole Coordinator { get; } =
        new("coordinator", "Lamella.Coordinator.Program", "Lamella.Coordinator.Program", HasSlides: false, Megabytes: 400);

    /// <summary>Finds a role by its name.</summary>
    /// <exception cref="LamellaException">The role does not exist.</exception>
    public static BundleRole Of(string name) => new[] { Site, Coordinator }.FirstOrDefault(r => r.Name == name)
        ?? throw new LamellaException(ErrorCodes.UsageWrong, $"Unknown role: '{name}'.", "Use --role site or --role coordinator.");
}
