using System.Buffers.Text;
using static Lamella.Protocols.SharedSchemas;

namespace Lamella.Protocols;

/// <summary>The keys of a <see cref="StudyExtraction"/>, and all that is checked about one.</summary>
internal static class ExtractionSchema
{
    private const int MaxFiles = 16;

    private static readonly SchemaNode Line = new TextSchema(@"^[^\x00-\x1f\x7f-\x9f]{1,1000}$", "one line of 1 to 1,000 characters");

    private static readonly SchemaNode Name = new TextSchema("^[A-Za-z0-9._-]{1,64}$", "1 to 64 letters, digits, '.', '-' and '_'");

    private static readonly SchemaNode Scaling = new ChoiceSchema([.. ContractWords.Scalings.Keys]);

    private static readonly SchemaNode Classes =
        new ListSchema(new TextSchema(OutlineClasses.Pattern, OutlineClasses.Rule), 1, OutlineClasses.MaxCount);

    private static readonly GroupSchema Root = new(
        new("encoder", Name, "The encoder's name.", true),
        new("licence", Line, "The encoder's licence, which each data steward accepts."),
        new("encoderSha256", new TextSchema($"^([0-9a-f]{{64}}|{StudyExtraction.BuiltInId})$",
            $"64 lower-case hex digits, or {StudyExtraction.BuiltInId}"), "The hash of the encoder, as 'encoder show' prints it.", true),
        new("dimension", Count(65_536), "Features per tile.", true),
        new("scaling", Scaling, "How pixels are scaled for the encoder. Default: raw."),
        new("precision", new ChoiceSchema(ContractWords.Precisions), "How close to float32 the features must be. Default: float32."),
        new("micronsPerPixel", new NumberSchema(0.05, 8), "The resolution of the tiles. Default: 0.5."),
        new("tileSize", new IntegerSchema(32, 4096), "The side of a tile in pixels. Default: 224."),
        new("tissue", new ChoiceSchema(ContractWords.TissueMethods), "How tissue is detected. Default: otsu."),
        new("minimumTissue", new NumberSchema(0, 1), "The smallest share of tissue in a tile. Default: 0.6."),
        new("maxTiles", CountOrZero(1_000_000), "At most this many tiles of a slide are read; 0: all. Default: 10,000."),
        new("sampling", ChoiceSchema.Of<TileSampling>(),
            "Whether these are drawn at random (the default), spread over the tissue, or a first look at the tiles of 'overnight'."),
        new("seed", Seed, "The seed of the draw of tiles. Default: 1."),
        new("normaliseTo", StainSchema(), "The stains to which tiles are normalised. By default, they stay as they are."),
        new("leaveOut", new ListSchema(new ChoiceSchema(ContractWords.Defects)), "Tiles with these defects are left out. Default: none."),
        new("outlines", Classes, "Slides are read only inside outlines of these classes, such as Tumor. Default: whole slides."),
        new("ignoreOutlines", Classes, "Tissue inside outlines of these classes, such as Artifact, is left out."),
        new("weights", WeightsSchema(), "The encoder's published files. By default, each hospital must register the encoder itself."),
        new("referenceFeatures", Text, "The features of a test tile, which each hospital must reproduce: float32 in base64."));

    /// <summary>Gets the keys that choose the part of a slide. A question with a budget has them too.</summary>
    public static IEnumerable<Field> AreaKeys => Root.Pick("outlines", "ignoreOutlines");

    /// <summary>Gets the key that protocols and questions share.</summary>
    public static Field Key { get; } = new("extraction", Root,
        "How hospitals extract their slides; drafts fill it in. With it, a hospital's console offers 'Extract for this study'.");

    /// <summary>Reads an extraction whose keys were checked, and checks them against each other; null if it is absent or invalid.</summary>
    public static StudyExtraction? Read(DocumentNode? node, string path, FaultList faults)
    {
        if (node is null || faults.Touches(path))
            return null;
        var extraction = ProtocolEncoding.Decode<StudyExtraction>(Root.Json(node));
        foreach (var (wrong, allowed) in FindConflicts(extraction))
            faults.Add(node, path, wrong, $"Allowed: {allowed}.");
        return faults.Touches(path) ? null : extraction;
    }

    /// <summary>Gets what is wrong with an extraction that another program has sent; null if it is valid.</summary>
    public static string? FindFault(StudyExtraction extraction)
    {
        var faults = new FaultList();
        if (DocumentReader.Read(ProtocolEncoding.EncodeText(extraction), "extraction.json", faults) is { } node)
        {
            Root.Check(node, Key.Name, faults);
            _ = Read(node, Key.Name, faults);
        }

        return faults.Sorted().Select(fault => $"{fault.Path}: {fault.Wrong} {fault.Allowed}").FirstOrDefault();
    }

    /// <summary>Lists why weights cannot be part of a study, each with what is allowed.</summary>
    public static IEnumerable<(string Wrong, string Allowed)> FindConflicts(EncoderWeights weights)
    {
        if (weights.Bytes > EncoderWeights.MaxBytes)
            yield return ($"The weights have {Readable.Bytes(weights.Bytes)}.", $"at most {Readable.Bytes(EncoderWeights.MaxBytes)}");
        if (weights.Files.DistinctBy(file => file.Name, StringComparer.OrdinalIgnoreCase).Count() < weights.Files.Length)
            yield return ("Two files of the weights have the same name.", "each name once");
        if (weights.Travels && weights.Files.FirstOrDefault(file => !file.IsPlain) is { } other)
            yield return ($"'{other.Name}' could contain code, so it is not sent to hospitals.", "safetensors and JSON");
        if (weights is { Travels: true, Like: { } like } && EncoderCatalogue.Find(like) is { CanTravel: false } named)
            yield return ($"The terms of {named.Name} do not let a coordinator pass it on.", $"downloadFrom: {named.DownloadPage}");
    }

    public static IEnumerable<(string Wrong, string Allowed)> FindConflicts(StudyExtraction extraction)
    {
        if (extraction.ReferenceFeatures is { } features && !AreFeatures(features, extraction.Dimension))
            yield return ("The reference features are damaged.", $"{extraction.Dimension} finite float32 numbers in base64");
        if (extraction.IsBuiltIn != extraction.Encoder.Equals(StudyExtraction.BuiltInName, StringComparison.OrdinalIgnoreCase))
            yield return ("The encoder's name contradicts its hash.", $"'{StudyExtraction.BuiltInName}' for the built-in encoder only");
        if (OutlineClasses.FindFault(extraction.Outlines, extraction.IgnoreOutlines) is { } fault)
            yield return ($"Invalid outlines: {fault}.", "each class in one list");
        if (extraction.Weights is not { } weights)
            yield break;
        if (extraction.IsBuiltIn)
            yield return ("The built-in encoder has no weights.", "an extraction without 'weights'");
        if (extraction.Licence is null)
            yield return ("The licence of the weights is missing.", "'licence' with one line");
        if (weights.Like is { } like && EncoderCatalogue.Find(extraction.Encoder) is { } named && named != EncoderCatalogue.Find(like))
            yield return ($"The encoder is called {named.Name}, but its weights are {like}'s.", $"{like}; another needs a new draft");
        foreach (var conflict in FindConflicts(weights))
            yield return conflict;
    }

    private static bool AreFeatures(string base64, int dimension) => Base64.IsValid(base64, out var bytes)
        && bytes == dimension * sizeof(float) && ContractText.ReadFeatures(base64).All(float.IsFinite);

    private static GroupSchema StainSchema()
    {
        var vector = new ListSchema(new NumberSchema(0, 1.01), 3, 3);
        var concentration = new NumberSchema(0.01, 100);
        return new(
            new("haematoxylin", vector, "The optical density of haematoxylin in red, green and blue, with length 1.", true),
            new("eosin", vector, "The same for eosin.", true),
            new("maxHaematoxylin", concentration, "The 99th percentile of the concentration of haematoxylin.", true),
            new("maxEosin", concentration, "The same for eosin.", true));
    }

    private static GroupSchema WeightsSchema() => new(
        new("files", new ListSchema(FileSchema(), 1, MaxFiles), $"At most {Readable.Bytes(EncoderWeights.MaxBytes)} together.", true),
        new("downloadFrom", Line, "Where each hospital downloads the files. By default, they come from the coordinator."),
        new("like", Name, "The named encoder that they are. By default, config.json describes the model."),
        new("inputSize", Count(4096), "The side of the model's input in pixels. Default: as published."),
        new("scaling", Scaling, "How the model needs its pixels scaled. Default: as published."));

    private static GroupSchema FileSchema() => new(
        new("name", new TextSchema(@"^((preprocessor_)?config\.json|[A-Za-z0-9][A-Za-z0-9._-]{0,99}\.(safetensors|bin|pt|pth))$",
            "config.json, preprocessor_config.json, or a plain name that ends in .safetensors, .bin, .pt or .pth"), "Its name.", true),
        new("bytes", Count(EncoderWeights.MaxBytes), "Its size.", true),
        new("sha256", Sha256, "Its hash.", true));
}
