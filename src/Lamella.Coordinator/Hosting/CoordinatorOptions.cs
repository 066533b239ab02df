namespace Lamella.Coordinator;

/// <summary>Configures a coordinator's program.</summary>
internal sealed class CoordinatorOptions
{
    /// <summary>Gets or sets the coordinator's folder, created by <c>coordinator init</c>.</summary>
    public string Folder { get; set; } = "";

    /// <summary>
    /// Gets or sets the loopback <c>address:port</c> for health, readiness and metrics; null: as in the folder's settings.
    /// </summary>
    public string? Metrics { get; set; }
}
