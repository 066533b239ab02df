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
    private const double MppTolerance = 0.15;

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
        return new ForeignContract(layout, dimension, PrintableText.Of(encoder), tile, mpp);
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
        Preprocessing = Layout is BagLayout.Trident or BagLayout.Stamp ? $"as {Layout.ToString().ToUpperInvariant()} does" : "unknown",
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
        if (Tile is { } side && declared.TileSize > 0 && (int)side != declared.TileSize)
            throw BagErrors.Differs(path, "tile size", side, declared.TileSize);
        if (Mpp is { } found && declared.MicronsPerPixel > 0 && Math.Abs(found / declared.MicronsPerPixel - 1) > MppTolerance)
            throw BagErrors.Differs(path, "um/px", Math.Round(found, 3), declared.MicronsPerPixel);

        // A hash of the weights cannot be compared with a name.
        if (!options.AllowsOwnEncoderName && Encoder.Length > 0 && Sha256().IsMatch(Encoder) == Sha256().IsMatch(declared.EncoderSha256)
            && !IsSameEncoder(Encoder, declared.EncoderSha256))
            throw BagErrors.Differs(path, "encoder", Encoder, declared.EncoderSha256);
        return declared with { Declared = true };
    }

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
