using System.Text.Json.Serialization;

namespace Lamella.Pathology;

/// <summary>
/// The settings with which every hospital of a study extracts features: encoder, resolution, tiles, tissue and stain. All hospitals use the
/// same JSON file, which contains no paths and no patient data. Its reference features reveal a hospital whose encoder gives other results.
/// </summary>
internal sealed record ExtractionContract
{
    private const string Version = ContractText.Format;

    /// <summary>Gets the defects that new contracts leave out. Dense, dark tissue can look folded, so folds are only shown.</summary>
    public static IReadOnlyList<TileDefect> UsualDefects { get; } = [TileDefect.Blur, TileDefect.Ink];

    /// <summary>Gets the settings of new contracts. The defaults of the properties are what a file without their keys means.</summary>
    public static ExtractionContract Usual { get; } =
        new ExtractionContract { Tissue = TissueMethod.Gaps, LeaveOut = UsualDefects }.WithBudget(TileBudget.Default);

    private static readonly QualityOptions Bounds = new();

    private static readonly JsonSerializerOptions Json = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        RespectNullableAnnotations = true,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase, allowIntegerValues: false) },
    };

    /// <summary>Gets the version of the file's format.</summary>
    [JsonRequired]
    public string Format { get; init; } = Version;

    /// <summary>Gets the SHA-256 of the encoder file in lower-case hex, or the built-in encoder's id.</summary>
    public string Encoder { get; init; } = BuiltInEncoder.Id;

    /// <summary>Gets how to scale pixels for the encoder; raw for the built-in one.</summary>
    public InputScaling Scaling { get; init; } = InputScaling.Raw;

    /// <summary>Gets the arithmetic of the encoder. Default: float32, which the file does not state.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public EncoderPrecision Precision { get; init; }

    /// <summary>Gets the um/px of the tiles, 0.05 to 8. Default: 0.5.</summary>
    public double MicronsPerPixel { get; init; } = 0.5;

    /// <summary>Gets the side of a tile in pixels at that resolution, 32 to 4,096. Default: 224 (112 um).</summary>
    public int TileSize { get; init; } = 224;

    /// <summary>Gets the method for detecting tissue.</summary>
    public TissueMethod Tissue { get; init; } = TissueMethod.Otsu;

    /// <summary>Gets the minimum share of tissue in a tile, 0 to 1. Default: 0.6.</summary>
    public double MinimumTissue { get; init; } = 0.6;

    /// <summary>Gets the maximum number of tiles per slide; 0 for all. Default: 10,000.</summary>
    public int MaxTiles { get; init; } = 10_000;

    /// <summary>Gets how these are chosen. Default: at random, which the file does not state.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public TileSampling Sampling { get; init; }

    /// <summary>Gets the seed for drawing tiles.</summary>
    public ulong Seed { get; init; } = 1;

    /// <summary>Gets the stains to which tiles are normalised (Macenko); null for no normalisation.</summary>
    public StainMatrix? NormaliseTo { get; init; }

    /// <summary>
    /// Gets the defects for which a tile is left out of the bag; empty to score the tiles and keep them all. Null in older contracts, with
    /// which tiles are not scored.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<TileDefect>? LeaveOut { get; init; }

    /// <summary>
    /// Gets the classes of the outlines inside which slides are read, such as <c>Tumor</c>. A slide without such an outline is refused.
    /// Null for whole slides.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Outlines { get; init; }

    /// <summary>Gets the classes of outlines whose tissue is left out, besides <c>Ignore*</c>; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? IgnoreOutlines { get; init; }

    /// <summary>Gets the features of the reference tile; empty to skip the check.</summary>
    public IReadOnlyList<float> ReferenceFeatures { get; init; } = [];

    /// <exception cref="LamellaException">The file is missing or invalid.</exception>
    public static ExtractionContract Read(string path)
    {
        if (!File.Exists(path))
            throw new LamellaException(ErrorCodes.FileMissing, $"The contract '{path}' does not exist.", "Check the path, or create a "
                + "contract: ./lamella encoder contract ENCODER --out FILE");
        try
        {
            var bytes = File.ReadAllBytes(path);
            if (FormatVersion.Deserialize<Dictionary<string, JsonElement>>(path, bytes).TryGetValue("format", out var format))
                FormatVersion.RequireTag(path, format.ToString(), Version);
            var contract = FormatVersion.Deserialize<ExtractionContract>(path, bytes, Json);
            contract.Check(path);
            return contract;
        }
        catch (JsonException fault)
        {
            throw new LamellaException(ErrorCodes.StoreUnusable, $"'{path}' is not an extraction "
                + $"contract: {fault.Message}", "Ask the study's coordinator for the contract.", fault);
        }
    }

    public void Write(string path) => DurableFile.ReplaceText(path, JsonSerializer.Serialize(this, Json) + "\n");

    /// <summary>Validates all values.</summary>
    /// <exception cref="LamellaException">A value is out of range; the message lists all errors.</exception>
    public void Check(string origin)
    {
        var faults = new List<string>();
        if (Format != Version)
            faults.Add($"format is '{Format}', this version supports '{Version}'");
        if (Encoder != BuiltInEncoder.Id && !(Encoder.Length == 64 && Encoder.All(char.IsAsciiHexDigitLower)))
            faults.Add($"encoder '{Encoder}' is neither '{BuiltInEncoder.Id}' nor a SHA-256 in lower-case hex");
        if (Encoder == BuiltInEncoder.Id && Scaling != InputScaling.Raw)
            faults.Add("the built-in encoder requires the scaling 'raw'");
        if (Encoder == BuiltInEncoder.Id && Precision != EncoderPrecision.Float32)
            faults.Add("the built-in encoder has no other precision");
        if (!Bounds.IsPlausible(MicronsPerPixel, MicronsPerPixel))
            faults.Add($"micronsPerPixel is {MicronsPerPixel} (allowed: {Bounds.MinMicronsPerPixel} to {Bounds.MaxMicronsPerPixel})");
        if (TileSize is < 32 or > 4096)
            faults.Add($"tileSize is {TileSize} (allowed: 32 to 4096)");
        if (!(MinimumTissue is >= 0 and <= 1))
            faults.Add($"minimumTissue is {MinimumTissue} (allowed: 0 to 1)");
        if (MaxTiles is < 0 or > 1_000_000)
            faults.Add($"maxTiles is {MaxTiles} (allowed: 0 to 1,000,000)");
        if (!ReferenceFeatures.All(float.IsFinite))
            faults.Add("referenceFeatures contains a number that is not finite");
        if (NormaliseTo is { } stain && !IsUsable(stain))
            faults.Add("normaliseTo needs two different stain vectors of three numbers, length 1, and positive concentrations");
        if (OutlineClasses.FindFault(Outlines, IgnoreOutlines) is { } wrongClasses)
            faults.Add(wrongClasses);
        if (faults.Count > 0)
            throw new LamellaException(ErrorCodes.StoreUnusable, $"Invalid extraction contract ({origin}): "
                + $"{string.Join("; ", faults)}.", "Correct these values, or ask the study's coordinator for the contract.");
    }

    /// <summary>Creates the contract of the resulting bags, for a number of features per tile.</summary>
    public FeatureContract ToFeatureContract(int dimension) =>
        (this with { ReferenceFeatures = [] }).ToStudy(dimension).ToFeatureContract();

    /// <summary>Gets the contract as a question or study carries it. The caller adds the encoder's name, licence and weights.</summary>
    internal StudyExtraction ToStudy(int dimension) => ContractText.Read(JsonSerializer.Serialize(this, Json), dimension);

    /// <summary>Gets the same contract with the tiles of a budget.</summary>
    internal ExtractionContract WithBudget(TileBudget budget) => this with { MaxTiles = budget.MaxTiles, Sampling = budget.Sampling };

    private static bool IsUsable(StainMatrix stain)
    {
        double Length(double[] v) => Math.Sqrt(v.Sum(x => x * x));
        return stain is { Haematoxylin.Length: 3, Eosin.Length: 3, MaxHaematoxylin: > 0.01 and < 100, MaxEosin: > 0.01 and < 100 }
            && stain.Haematoxylin.Concat(stain.Eosin).All(value => value >= 0)
            && Math.Abs(Length(stain.Haematoxylin) - 1) < 0.01 && Math.Abs(Length(stain.Eosin) - 1) < 0.01
            && stain.Haematoxylin.Zip(stain.Eosin).Sum(pair => pair.First * pair.Second) < 0.999;
    }
}
