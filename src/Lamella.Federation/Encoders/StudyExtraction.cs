namespace Lamella.Federation;

/// <summary>
/// How every hospital of a question or study extracts its slides: the encoder, where its weights come from, and the whole extraction
/// contract. The settings have the names, words and defaults of a contract's file; <see cref="ContractText"/> converts between the two.
/// </summary>
/// <remarks>
/// A hash alone would not tell a hospital how to make the right features. Only safetensors and their configuration travel, because
/// an ONNX graph is a program. A site never downloads from the publisher, since that would be a second way out.
/// </remarks>
internal sealed record StudyExtraction
{
    /// <summary>The name of the encoder that needs no weights, and what stands for its hash.</summary>
    public const string BuiltInName = "built-in", BuiltInId = "builtin:stain-texture:2";

    public const int BuiltInDimension = 64;

    /// <summary>What everybody who reads a result of the built-in encoder must know.</summary>
    public const string BuiltInLimit = "The built-in encoder measures only colour and texture, and has not learned from tissue. If the "
        + "slides predict little, that may be its fault.";

    public const string Float32 = "float32";

    /// <summary>Gets the built-in encoder with the settings of new contracts.</summary>
    public static StudyExtraction BuiltIn { get; } = new()
    {
        Encoder = BuiltInName,
        Licence = "Apache-2.0",
        EncoderSha256 = BuiltInId,
        MaxTiles = TileBudget.Default.MaxTiles,
        Sampling = TileBudget.Default.Sampling,
        Dimension = BuiltInDimension,
        Tissue = "gaps",
        LeaveOut = ["blur", "ink"],
    };

    /// <summary>Gets the encoder's name, for people.</summary>
    public required string Encoder { get; init; }

    /// <summary>Gets the encoder's licence in one line; null if it is unknown.</summary>
    public string? Licence { get; init; }

    /// <inheritdoc cref="FeatureContract.EncoderSha256"/>
    public required string EncoderSha256 { get; init; }

    /// <inheritdoc cref="FeatureContract.Dimension"/>
    public required int Dimension { get; init; }

    public string Scaling { get; init; } = "raw";

    public string Precision { get; init; } = Float32;

    public double MicronsPerPixel { get; init; } = 0.5;

    public int TileSize { get; init; } = 224;

    public string Tissue { get; init; } = "otsu";

    public double MinimumTissue { get; init; } = 0.6;

    /// <summary>Gets the maximum number of tiles of a slide; 0 for all.</summary>
    public int MaxTiles { get; init; } = 10_000;

    public TileSampling Sampling { get; init; }

    public ulong Seed { get; init; } = 1;

    /// <summary>Gets the stains to which tiles are normalised; null for no normalisation.</summary>
    public TargetStain? NormaliseTo { get; init; }

    /// <summary>Gets the defects for which a tile is left out; null if tiles are not scored.</summary>
    public ImmutableArray<string>? LeaveOut { get; init; }

    /// <summary>Gets the classes of the outlines inside which slides are read; null for whole slides.</summary>
    public ImmutableArray<string>? Outlines { get; init; }

    /// <summary>Gets the classes of further outlines whose tissue is left out; null for none.</summary>
    public ImmutableArray<string>? IgnoreOutlines { get; init; }

    /// <summary>Gets the features of the reference tile as little-endian float32 in base64; null to skip that check.</summary>
    public string? ReferenceFeatures { get; init; }

    /// <summary>Gets the encoder's published files; null if it is built in, or if each hospital must register it.</summary>
    public EncoderWeights? Weights { get; init; }

    internal bool IsBuiltIn => EncoderSha256 == BuiltInId;

    /// <summary>Gets the hash of the contract that its bags have.</summary>
    internal string ContractSha256 => ToFeatureContract().Hash();

    public FeatureContract ToFeatureContract() => new()
    {
        EncoderSha256 = EncoderSha256,
        MicronsPerPixel = MicronsPerPixel,
        TileSize = TileSize,
        Preprocessing = ContractWords.DescribePreprocessing(this),
        Dimension = Dimension,
    };

    /// <summary>Gets the same extraction with the tiles of a budget.</summary>
    public StudyExtraction WithBudget(TileBudget budget) => this with { MaxTiles = budget.MaxTiles, Sampling = budget.Sampling };

    /// <summary>
    /// Gets whether a tile has the same features in both extractions, whichever tiles they choose. Normalised stains depend on that choice.
    /// </summary>
    public bool EncodesLike(StudyExtraction other) =>
        EncoderSha256 == other.EncoderSha256 && Scaling == other.Scaling && Precision == other.Precision
        && MicronsPerPixel.Equals(other.MicronsPerPixel) && TileSize == other.TileSize
        && NormaliseTo is null && other.NormaliseTo is null;

    /// <summary>Describes the tiles, as in "up to 1,000 tiles a slide, of 224 px at 0.5 µm/px".</summary>
    public string DescribeTiles()
    {
        var number = MaxTiles == 0 ? "all tiles of a slide" : $"up to {Readable.Counted(MaxTiles, "tile")} a slide";
        return $"{number}, of {TileSize} px at {MicronsPerPixel} µm/px";
    }

    /// <summary>Says what a first look may miss; null for any other budget.</summary>
    public string? DescribeFirstLook() => Sampling == TileSampling.FirstLook
        ? $"The models read at most {MaxTiles} tiles of each slide, so they may miss small lesions."
        : null;

    /// <summary>Says which part of a slide is read.</summary>
    public string DescribeArea()
    {
        var area = Outlines is { } read ? $"only inside outlines of {string.Join(" or ", read)}" : "whole slides, unless corrected by hand";
        return IgnoreOutlines is { } ignored ? $"{area}, without outlines of {string.Join(" or ", ignored)}" : area;
    }

    /// <summary>Describes encoder, licence, precision and tiles in one line.</summary>
    public string DescribeEncoding() => $"{Encoder} (licence: {Licence ?? "not stated"}) in {Precision}; {DescribeTiles()}";

    public string Describe() => $"{DescribeEncoding()}; {DescribeArea()}";
}

/// <summary>The two stain vectors of Macenko's normalisation, with the 99th percentiles of their concentrations.</summary>
internal sealed record TargetStain(
    ImmutableArray<double> Haematoxylin, ImmutableArray<double> Eosin, double MaxHaematoxylin, double MaxEosin);
