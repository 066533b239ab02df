using System.Collections.Concurrent;

namespace Lamella.Worker;

/// <summary>The location of a site's data.</summary>
/// <param name="Folder">The folder to which its paths are relative.</param>
/// <param name="Secret">The site's secret for random draws in the study; null for public draws.</param>
internal sealed record SiteSource(SiteMap Map, string MapFile, string Folder, byte[]? Secret = null)
{
    /// <summary>Gets the patients on whom the model was trained from which the study starts; null for none.</summary>
    public TrainedPatients? Trained { get; init; }

    /// <inheritdoc cref="StudyUse.Roster"/>
    internal Roster? Roster { get; init; }

    /// <inheritdoc cref="KnownPatients.Begun"/>
    internal Roster? Begun { get; init; }

    /// <inheritdoc cref="StudyUse.Members"/>
    internal TrainedPatients? Members { get; init; }

    /// <summary>Gets the folder of the site whose study a simulation repeats; null for none.</summary>
    internal string? RealSite { get; init; }

    /// <summary>Gets the bags that are open, by how they are pooled; null: each loader opens its own.</summary>
    internal ConcurrentDictionary<string, SiteBags>? OpenBags { get; private init; }

    /// <summary>Gets the cohorts that have been read; null: each loader reads the tables.</summary>
    internal ConcurrentDictionary<CohortKey, Cohort>? Cohorts { get; private init; }

    /// <summary>Gets the source of a job about a study.</summary>
    /// <param name="map">The cohort's map; paths in full.</param>
    internal static SiteSource Of(StudyUse use, SiteMap map, string mapFile) =>
        new(map, mapFile, Folder: "/", use.Secret) { Trained = use.Trained, Roster = use.Roster, Members = use.Members };

    /// <summary>Gets a source whose tables are read, and whose bags are opened and pooled, once for all models of one study.</summary>
    public SiteSource Shared() => this with { OpenBags = OpenBags ?? [], Cohorts = Cohorts ?? [] };
}

/// <summary>All that can differ between two readings of a study's cohort.</summary>
internal sealed record CohortKey(SiteSource Source, SiteId Site, ulong Seed, string Variables, bool HasSlides);
