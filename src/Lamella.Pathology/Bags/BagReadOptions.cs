namespace Lamella.Pathology;

/// <summary>Information for reading bags of other programs, which their files may lack.</summary>
internal sealed record BagReadOptions
{
    /// <summary>Gets the contract of files without one (CLAM, TRIDENT, STAMP); null to refuse such files.</summary>
    public FeatureContract? Declared { get; init; }

    /// <summary>Gets the um/px of the slide's level 0, for converting micrometres into pixels; null if unknown.</summary>
    public double? LevelZeroMicronsPerPixel { get; init; }

    /// <inheritdoc cref="SiteMap.Placed"/>
    internal ImmutableSortedDictionary<string, PlacedSlide>? Placed { get; init; }

    /// <summary>Gets the options of a site's map.</summary>
    public static BagReadOptions Of(SiteMap map) => new()
    {
        Declared = map.DeclaredContract,
        Placed = map.Placed,
    };

    /// <summary>Gets the options for one bag, with the resolution of its slide if that is known.</summary>
    internal BagReadOptions For(string file)
    {
        var slide = Placed?.GetValueOrDefault(BagFiles.NameOf(file));
        return slide is null ? this : this with { LevelZeroMicronsPerPixel = slide.MicronsPerPixel };
    }
}
