namespace Lamella.Pathology;

/// <summary>The architecture of a named encoder, from its model card and the code of TRIDENT, STAMP and CONCH.</summary>
/// <param name="InputSide">Side in pixels of what the model takes.</param>
/// <param name="Dimension">Features per tile.</param>
/// <param name="TileSize">Side in pixels of the tiles to cut, at <see cref="MicronsPerPixel"/>; they are resized to the input.</param>
/// <param name="Output">What of the model's output the features are.</param>
internal sealed record KnownEncoder(string Name, int InputSide, int Dimension, InputScaling Scaling, int TileSize, string Output)
{
    /// <summary>Resolution of the tiles, the same for all.</summary>
    public const double MicronsPerPixel = 0.5;

    /// <summary>The side in pixels that the position embeddings of DINOv2 are stored for.</summary>
    internal const int Dinov2Side = 518;

    internal const string Dinov2Note = "it takes tiles of 518 px, and most makers run such a model at 224 px, which is five times as fast. "
        + "Its contracts keep their features; for a new study, add the weights with --input-size 224 under another --name";

    private const string ClassToken = "class token", ClassAndMean = "class token, then the mean of the patch tokens";

    private const string UnscaledClassToken = "class token, not scaled to length 1";

    private static readonly ModelSettings Optimus = Vit(24, new(1536, Patch: 14, Registers: 4, IsGated: true, HasLayerScale: true));

    private static readonly ModelSettings SmallVit = Vit(6, new(384, Patch: 16, Registers: 0, IsGated: false, HasLayerScale: false));

    private static readonly ModelSettings LargeVit = Vit(16, new(1024, Patch: 16, Registers: 0, IsGated: false, HasLayerScale: true));

    private static readonly ModelSettings Midnight = Vit(24, new(1536, Patch: 14, Registers: 0, IsGated: true, HasLayerScale: true))
        with
    { Side = 224, SmoothsPositions = false };

    public static IReadOnlyList<KnownEncoder> All { get; } =
    [
        new("UNI", 224, 1024, InputScaling.ImageNet, 256, ClassToken)
        {
            Blocks = 24,
            Settings = LargeVit,
        },
        new("UNI2-h", 224, 1536, InputScaling.ImageNet, 256, ClassToken)
        {
            Blocks = 24,
            Settings = Vit(24, new(1536, Patch: 14, Registers: 8, IsGated: true, HasLayerScale: true)),
        },
        new("Virchow", 224, 2560, InputScaling.ImageNet, 224, ClassAndMean)
        {
            Blocks = 32,
            Settings = Virchow(registers: 0),
        },
        new("Virchow2", 224, 2560, InputScaling.ImageNet, 224, ClassAndMean)
        {
            Blocks = 32,
            Settings = Virchow(registers: 4),
        },
        new("H-optimus-0", 224, 1536, InputScaling.HOptimus, 224, ClassToken)
        {
            Blocks = 40,
            Settings = Optimus,
        },
        new("H-optimus-1", 224, 1536, InputScaling.HOptimus, 224, ClassToken)
        {
            Blocks = 40,
            Settings = Optimus,
        },
        new("Phikon", 224, 768, InputScaling.ImageNet, 224, ClassToken)
        {
            Blocks = 12,
            Settings = Vit(12, new(768, Patch: 16, Registers: 0, IsGated: false, HasLayerScale: false)) ,
            LegacyEpsilon = 1e-12f,
        },
        new("Phikon-v2", 224, 1024, InputScaling.ImageNet, 224, ClassToken)
        {
            Blocks = 24,
            Settings = LargeVit with { Resize = TileFilter.Bicubic },
        },
        new("Prov-GigaPath", 224, 1536, InputScaling.ImageNet, 224, ClassToken)
        {
            Blocks = 40,
            Settings = Vit(24, new(1536, Patch: 16, Registers: 0, IsGated: true, HasLayerScale: true))
                with { Resize = TileFilter.Bicubic },
        },
        new("Midnight", 224, 1536, InputScaling.Half, 224, ClassToken)
        {
            Blocks = 40,
            Settings = Midnight,
        },
        new("OpenMidnight", 224, 1536, InputScaling.ImageNet, 224, ClassToken)
        {
            Blocks = 40,
            Settings = Optimus with { Side = 224 },
        },
        new("ResNet-50", 224, 2048, InputScaling.ImageNet, 224, "mean of the last stage")
        {
            Blocks = 16,
            Settings = new(),
        },
        new("ResNet-50-TRIDENT", 224, 1024, InputScaling.ImageNet, 256, "mean of the third stage")
        {
            Blocks = 13,
            Settings = new() { Stages = 3 },
        },
        new("CONCH", 448, 512, InputScaling.Clip, 512, "image embedding before the projection, not normalised"),
        new("H0-mini", 224, 768, InputScaling.HOptimus, 224, ClassToken)
        {
            Blocks = 12,
            Settings = Vit(12, new(768, Patch: 14, Registers: 4, IsGated: true, HasLayerScale: true))
                with { Side = 224, Resize = TileFilter.Bicubic },
        },
        new("GigaPath-Flash", 224, 384, InputScaling.ImageNet, 224, ClassToken)
        {
            Blocks = 12,
            Settings = Vit(6, new(384, Patch: 16, Registers: 0, IsGated: true, HasLayerScale: true))
                with { Resize = TileFilter.Bicubic },
        },
        new("Kaiko-S", 224, 384, InputScaling.Half, 224, ClassToken)
        {
            Blocks = 12,
            Settings = SmallVit,
        },
        new("Lunit-S", 224, 384, InputScaling.Lunit, 224, ClassToken)
        {
            Blocks = 12,
            Settings = SmallVit,
        },
        new("DINOv2-S", 224, 384, InputScaling.ImageNet, 224, ClassToken)
        {
            Blocks = 12,
            Settings = Vit(6, new(384, Patch: 14, Registers: 0, IsGated: false, HasLayerScale: true))
                with { Side = 224, SmoothsPositions = false, Resize = TileFilter.Bicubic },
        },

        // Its makers prefer 512 px at 40x, which show the same area.
        new("GPFM", 224, 1024, InputScaling.ImageNet, 256, ClassToken)
        {
            Blocks = 24,
            Settings = Vit(16, new(1024, Patch: 14, Registers: 0, IsGated: false, HasLayerScale: true))
                with { Resize = TileFilter.Bicubic },
        },
        new("Phaet", 224, 1024, InputScaling.ImageNet, 224, UnscaledClassToken)
        {
            Blocks = 24,
            Settings = LargeVit,
        },
        new("Mascaret", 224, 1536, InputScaling.Half, 224, UnscaledClassToken)
        {
            Blocks = 40,
            Settings = Midnight,
        },
        new("Hibou-B", 224, 768, InputScaling.Hibou, 224, ClassToken)
        {
            Blocks = 12,
            Settings = Vit(12, new(768, Patch: 14, Registers: 4, IsGated: true, HasLayerScale: true))
                with { Resize = TileFilter.Bicubic },
        },
        new("Hibou-L", 224, 1024, InputScaling.Hibou, 224, ClassToken)
        {
            Blocks = 24,
            Settings = Vit(16, new(1024, Patch: 14, Registers: 4, IsGated: true, HasLayerScale: true))
                with { Resize = TileFilter.Bicubic },
        },
        new("Kaiko-B16", 224, 768, InputScaling.Half, 224, ClassToken)
        {
            Blocks = 12,
            Settings = Vit(12, new(768, Patch: 16, Registers: 0, IsGated: false, HasLayerScale: false)),
        },
        new("Kaiko-B8", 224, 768, InputScaling.Half, 224, ClassToken)
        {
            Blocks = 12,
            Settings = Vit(12, new(768, Patch: 8, Registers: 0, IsGated: false, HasLayerScale: false)),
        },
        new("Kaiko-L14", 224, 1024, InputScaling.Half, 224, ClassToken)
        {
            Blocks = 24,
            Settings = Vit(16, new(1024, Patch: 14, Registers: 4, IsGated: false, HasLayerScale: true)) with { Side = 224 },
        },
    ];

    /// <summary>Gets the name of its weights on huggingface.co; null if it can only be added as an ONNX file.</summary>
    public string? Repository => EncoderCatalogue.Find(Name) is { NeedsOnnx: false } named ? named.Repository : null;

    /// <summary>Gets the number of its blocks; null if it can only be added as an ONNX file.</summary>
    public int? Blocks { get; private init; }

    /// <summary>Gets the names of those whose published weights can be added.</summary>
    internal static string Names => string.Join(", ", All.Where(known => known.Settings is not null).Select(known => known.Name));

    /// <summary>Gets the licence of its weights.</summary>
    internal string Licence => EncoderCatalogue.Find(Name)!.Licence.Name;

    internal ModelSettings? Settings { get; private init; }

    /// <summary>Gets the epsilon that release 0.2 used, where its makers use another; else null.</summary>
    internal float? LegacyEpsilon { get; private init; }

    internal string LegacyNote =>
        $"it has the epsilon {LegacyEpsilon}, and the makers of {Name} use {Settings!.Epsilon}. Its contracts keep "
        + "their features; for a new study, add the weights again under another --name";

    /// <exception cref="LamellaException">No encoder has that name.</exception>
    public static KnownEncoder Find(string name) =>
        All.FirstOrDefault(known => known.Name == EncoderCatalogue.Find(name)?.Name)
            ?? throw new LamellaException(ErrorCodes.UsageWrong, $"Unknown model: '{name}'.",
                $"Use one of these: {string.Join(", ", All.Select(known => known.Name))}. For another model, leave out --like.");

    /// <summary>Gets this model as release 0.2 built it; null if it has no <see cref="LegacyEpsilon"/>.</summary>
    internal KnownEncoder? WithLegacyEpsilon() =>
        LegacyEpsilon is { } epsilon ? this with { Settings = Settings! with { Epsilon = epsilon } } : null;

    /// <summary>Refuses the published file of another model, which can have the same shapes but another scaling or licence.</summary>
    /// <exception cref="LamellaException">The file is another model's.</exception>
    internal void RequireNoOtherModel(string? sha256, string path)
    {
        if (EncoderCatalogue.Recognise(sha256) is { } other && other.Repository != Repository)
            throw new LamellaException(ErrorCodes.EncoderRefused, $"'{path}' has the published weights of {other.Name}, not of {Name}.",
                $"Repeat the command with --like {other.Name}");
    }

    /// <summary>Checks that a file can be this model.</summary>
    /// <exception cref="LamellaException">It cannot; the message lists all differences.</exception>
    internal void Require(OnnxEncoder encoder, string path)
    {
        var differences = new List<string>();
        if (encoder.AcceptsAnySide || encoder.ModelSide != InputSide)
        {
            var side = encoder.AcceptsAnySide ? "any side" : $"{encoder.ModelSide} px";
            differences.Add($"takes tiles of {side} instead of {InputSide} px");
        }

        if (encoder.Dimension != Dimension)
            differences.Add($"returns {encoder.Dimension} features instead of {Dimension} ({Output})");
        if (differences.Count > 0)
            throw new LamellaException(ErrorCodes.EncoderRefused, $"'{path}' is not {Name} as published: it "
                + $"{string.Join(", and ", differences)}.",
                "Export it as docs/guides/researcher/encoders.md describes, or leave out --like.");
    }

    private static ModelSettings Virchow(int registers) => Vit(16, new(1280, Patch: 14, registers, IsGated: true, HasLayerScale: true))
        with
    { Pooling = TokenPooling.ClassAndMean, Resize = TileFilter.Bicubic };

    private static ModelSettings Vit(int heads, VitShape shape) => new() { Heads = heads, Vit = shape };
}
