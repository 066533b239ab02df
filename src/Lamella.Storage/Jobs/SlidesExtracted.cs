namespace Lamella.Storage;

/// <summary>The result of a <see cref="SlidesJob"/> with a store, for programs that cannot open a slide.</summary>
/// <param name="ContractSha256">Hash of the bags' contract.</param>
/// <param name="Owners">The table that links slides to patients; null without one.</param>
internal sealed record SlidesExtracted(ExtractionCounts Summary, string ContractSha256, ExtractionTable? Owners)
{
    /// <summary>Gets what encoded the tiles; null if none had to be.</summary>
    public ExtractionPace? Pace { get; init; }
}

/// <summary>What an extraction did.</summary>
/// <param name="Made">Bags written.</param>
/// <param name="Kept">Existing bags of the same slide and settings.</param>
/// <param name="Refused">Slides without a bag.</param>
/// <param name="Unreachable">Number of these that were unreachable; the next run tries them again.</param>
/// <param name="Tiles">Tiles encoded in this run.</param>
/// <param name="Elapsed">Time it took.</param>
/// <param name="UnreadableFolders">Folders without read permission.</param>
/// <param name="UnusedOverrides">Slides in the table of overrides that are not in the folder.</param>
/// <param name="UnusedRegions">Region files without a matching slide.</param>
/// <param name="Gone">Slides in the catalogue whose file is missing; their bags are kept.</param>
internal sealed record ExtractionCounts(
    int Made, int Kept, int Refused, int Unreachable, long Tiles, TimeSpan Elapsed, int OtherFiles, IReadOnlyList<string> UnreadableFolders,
    IReadOnlyList<string> UnusedOverrides, IReadOnlyList<string> UnusedRegions, int Gone);

/// <summary>How an extraction read the table that links slides to patients.</summary>
/// <param name="Patients">Patients in the table.</param>
/// <param name="SlideColumn">The column with the slide's file; null if ids were searched in file names.</param>
internal sealed record ExtractionTable(int Patients, string PatientColumn, string? SlideColumn);
