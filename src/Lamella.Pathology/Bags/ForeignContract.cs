using System.Text.RegularExpressions;
using PureHDF;

namespace Lamella.Pathology;

/// <summary>What a bag of another program states of how it was made. The user's declaration is checked against it.</summary>
/// <param name="Encoder">Empty if the file names none.</param>
/// <param name="Tile">Side of a tile in pixels.</param>
internal sealed partial record ForeignContract(BagLayout Layout, int Dimension, string Encoder = "", double? Tile = null,
    double? Mpp = null)
{
    // 20x is nominally .5 um/px, but scanners report .499 or .46.
    public const double MppTolerance = 0.15;

    /// <summary>The preprocessing of a declaration that was drafted from statements which 0.4.0 did not read.</summary>
    public const string AsStated = "as the files state";

    /// <summary>
    /// Gets whether the encoder's name is one that 0.4.0 did not read. Maps declared such bags in their own words, and must keep working.
    /// So a contradiction refuses the bag only under <see cref="AsStated"/>, and is otherwise an objection.
    /// </summary>
    private bool HasLaterName { get; init; }

    /// <summary>Reads what slide2vec writes beside a bag that is only an array.</summary>
    public static ForeignContract ReadBeside(string path, int dimension)
    {
        var stated = BagStatements.ReadSidecar(path) ?? [];
        if (stated.GetValueOrDefault("encoder_name") is not { Length: > 0 } encoder)
            return new ForeignContract(BagLayout.Clam, dimension);

        // Its versions name a setting either 'requested' or 'target'.
        double? ReadSetting(string name) =>
            BagStatements.ToNumber(stated.GetValueOrDefault($"requested_{name}") ?? stated.GetValueOrDefault($"target_{name}"));
        return new ForeignContract(BagLayout.Clam, dimension, PrintableText.Of(encoder))
        {
            Tile = ReadSetting("tile_size_px"),
            Mpp = ReadSetting("spacing_um"),
            HasLaterName = true,
        };
    }

    public static ForeignContract Read(BagLayout layout, IH5Group file, int dimension)
    {
        var (tile, mpp) = layout switch
        {
            BagLayout.Trident => Trident(file.Get("coords")),
            BagLayout.Stamp => Stamp(file),
            _ => (null, null),
        };
        var encoder = layout is BagLayout.Stamp ? BagAttributes.Text(file, "extractor")
            : BagAttributes.Text(file.Get("features"), "encoder");
        var stated = new ForeignContract(layout, dimension, PrintableText.Of(encoder), tile, mpp);

        // STAMP's embeddings of slides and patients name their encoder here.
        if (encoder.Length == 0 && BagAttributes.Text(file, "encoder") is { Length: > 0 } ofSlide)
            return stated with { Encoder = PrintableText.Of(ofSlide), HasLaterName = true };
        return stated;
    }

    /// <summary>Gets whether two names mean one encoder. Case, punctuation and the hash that STAMP appends do not count.</summary>
    public static bool IsSameEncoder(string one, string other) =>
        NameNoise().Replace(one, "").Equals(NameNoise().Replace(other, ""), StringComparison.OrdinalIgnoreCase);

    /// <summary>Gets a contract for the file's owner to confirm: every hospital must declare the same.</summary>
    public FeatureContract Propose() => new()
    {
        EncoderSha256 = Encoder.Length > 0 ? Encoder : FeatureContract.EncoderToName,
        MicronsPerPixel = Math.Round(Mpp ?? 0, 3),
        TileSize = (int)(Tile ?? 0),
        Preprocessing = HasLaterName ? AsStated : NameProgram(),
        Dimension = Dimension,
        Declared = true,
    };

    /// <summary>Checks a declaration against the file, and returns it; null without one.</summary>
    public FeatureContract? Resolve(string path, BagReadOptions options)
    {
        if (options.Declared is not { } declared)
            return null;
        if (declared.Dimension != Dimension)
            throw BagErrors.Differs(path, "dimension", Dimension, declared.Dimension);
        var binding = HasLaterName && declared.Preprocessing != AsStated ? WithoutLaterStatements() : this;
        if (binding.FindContradiction(declared) is { } found)
            throw BagErrors.Differs(path, found.Field, found.Stated, found.Declared);
        return declared with { Declared = true };
    }

    /// <summary>Describes a file that has only features.</summary>
    public BagHeader CreateHeader(string path, int count, int dimension, BagReadOptions options) =>
        new(path, Path.GetFileNameWithoutExtension(path), Layout, count, dimension, Resolve(path, options), HasCoordinates: false,
            HasTileLabels: false, SourceSha256: "")
        {
            Encoder = Encoder,
            Objection = FindObjection(options),
        };

    /// <summary>Gets the <see cref="BagHeader.Objection"/> to a declaration that <see cref="Resolve"/> has accepted.</summary>
    public string? FindObjection(BagReadOptions options) =>
        options.Declared is { NamesEncoder: true } declared && FindContradiction(declared) is { } found
            ? $"the {found.Field} {found.Stated}, but {PrintableText.Of($"{found.Declared}")} is declared"
            : null;

    private (string Field, object Stated, object Declared)? FindContradiction(FeatureContract declared)
    {
        if (Tile is { } side && declared.TileSize > 0 && (int)side != declared.TileSize)
            return ("tile size", side, declared.TileSize);
        if (Mpp is { } found && declared.MicronsPerPixel > 0 && Math.Abs(found / declared.MicronsPerPixel - 1) > MppTolerance)
            return ("um/px", Math.Round(found, 3), declared.MicronsPerPixel);

        // A hash of the weights cannot be compared with a name.
        if (Encoder.Length > 0 && Sha256().IsMatch(Encoder) == Sha256().IsMatch(declared.EncoderSha256)
            && !IsSameEncoder(Encoder, declared.EncoderSha256))
            return ("encoder", Encoder, declared.EncoderSha256);
        return null;
    }

    /// <summary>The tiles of TRIDENT and STAMP were always compared.</summary>
    private ForeignContract WithoutLaterStatements() => Layout is BagLayout.Clam ? new(Layout, Dimension) : this with { Encoder = "" };

    private string NameProgram() =>
        Layout is BagLayout.Trident or BagLayout.Stamp ? $"as {Layout.ToString().ToUpperInvariant()} does" : "unknown";

    private static (double? Tile, double? Mpp) Trident(IH5Object coords)
    {
        // By convention 10x is 1 um/px.
        var magnification = BagAttributes.Number(coords, "target_magnification");
        return (BagAttributes.Number(coords, "patch_size"), magnification > 0 ? 10 / magnification : null);
    }

    private static (double? Tile, double? Mpp) Stamp(IH5Object file)
    {
        var pixels = BagAttributes.Number(file, "tile_size_px");
        var microns = BagAttributes.Number(file, "tile_size_um");
        return (pixels, microns > 0 && pixels > 0 ? microns / pixels : null);
    }

    [GeneratedRegex(@"-[0-9a-f]{8}\z|[\W_]")]
    private static partial Regex NameNoise();

    [GeneratedRegex(@"\A[0-9a-fA-F]{64}\z")]
    private static partial Regex Sha256();
}
