using System.Collections.Concurrent;

namespace Lamella.Worker;

/// <summary>The location of a site's data.</summary>
/// <param name="Folder">The folder to which its paths are relative.</param>
/// <param name="Secret">The site's secret for random draws in the study; null for public draws.</param>
public sealed record SiteSource(SiteMap Map, string MapFile, string Folder, byte[]? Secret = null)
{
    /// <summary>Gets the patients on whom the model was trained from which the study starts; null for none.</summary>
    public TrainedPatients? Trained { get; init; }

    /// <summary>Gets the bags that are open, by how they are pooled; null: each loader opens its own.</summary>
    internal ConcurrentDictionary<string, SiteBags>? OpenBags { get; private init; }

    /// <summary>Gets a source whose bags are opened and pooled once for all models and seeds of one study.</summary>
    public SiteSource Shared() => this with { OpenBags = [] };
}
