using System.Text.Json.Serialization;

namespace Lamella.Site;

/// <summary>
/// Describes a hospital's table and bags under a name; studies are checked and approved with a cohort. It never leaves the hospital; the
/// ledger contains only a fingerprint.
/// </summary>
internal sealed record SiteCohort
{
    // Every round reads its cohort from the disk, and needs the same map several times.
    private static volatile ParsedMap? lastParsed;

    /// <summary>Gets the name at this hospital: lower-case letters, digits and hyphens.</summary>
    public required string Name { get; init; }

    /// <summary>Gets the map's text when the cohort was added; later changes of the file have no effect.</summary>
    public required string MapText { get; init; }

    /// <summary>Gets the map's file, for messages.</summary>
    public required string MapFile { get; init; }

    /// <summary>Gets the full path of the folder that the map's paths are relative to.</summary>
    public required string Folder { get; init; }

    /// <summary>Gets the first table, instead of the map's; null for the map's.</summary>
    public string? Table { get; init; }

    /// <summary>Gets the slide store or folder of bags, instead of the map's; null for the map's.</summary>
    public string? Store { get; init; }

    /// <summary>
    /// Gets 32 random bytes in lower-case hex that never leave the hospital, so that nobody can guess the data behind a fingerprint.
    /// </summary>
    public required string Salt { get; init; }

    /// <summary>Gets whether the fingerprint covers a sample of the bags' bytes; false for cohorts of earlier versions.</summary>
    public bool CoversBags { get; init; }

    /// <summary>Gets whether the fingerprint covers how a store describes its slides; false for cohorts of earlier versions.</summary>
    public bool CoversSlideKinds { get; init; }

    /// <summary>Gets a key of stored cohorts that has no effect. It is declared because unknown keys are refused.</summary>
    [JsonIgnore]
    public bool JudgesCells { get; init; }

    public required DateTimeOffset Added { get; init; }

    /// <summary>Gets the excluded patients, oldest first.</summary>
    public ImmutableArray<CohortExclusion> Exclusions { get; init; } = [];

    /// <summary>Gets the key for the pseudonyms of the cohort's patients.</summary>
    [JsonIgnore]
    public byte[] NameKey => Convert.FromHexString(Salt);

    /// <summary>Gets a patient's pseudonym, for records without ids.</summary>
    public string NameOf(string patient) => PatientPseudonym.Of(NameKey, patient);

    /// <summary>Creates the map with full paths and without excluded patients.</summary>
    /// <exception cref="LamellaException">This version does not support the map (<see cref="ErrorCodes.MapInvalid"/>).</exception>
    public SiteMap ToMap()
    {
        if (lastParsed is not { } parsed || (parsed.Text, parsed.File) != (MapText, MapFile))
            lastParsed = parsed = new ParsedMap(MapText, MapFile, MapReader.ParseOrThrow(MapText, MapFile));
        var map = parsed.Map;
        if (Table is not null)
            map = map with { Tables = map.Tables.SetItem(0, map.Tables[0] with { File = Table }) };
        if (Store is not null)
            map = SlideStoreFolder.IsStore(Store) ? SlideStoreFolder.In(map, Store) : map with { Bags = Store };
        return MapReader.WithFullPaths(map, Folder) with { Without = [.. Exclusions.Select(e => e.Patient)] };
    }

    private sealed record ParsedMap(string Text, string File, SiteMap Map);
}
