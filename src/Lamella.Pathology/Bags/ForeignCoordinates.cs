using PureHDF;

namespace Lamella.Pathology;

/// <summary>
/// Converts coordinates of other programs. CLAM and TRIDENT store level-0 pixels. STAMP stores micrometres from version 2 on, and before
/// that pixels of tiles (224 or 256 px) that are 256 um wide. Without such information, the unit is unknown.
/// </summary>
internal static class ForeignCoordinates
{
    private const double StampTileMicrons = 256;

    /// <returns>Level-0 pixels per unit; null if unknown.</returns>
    public static double? PixelsPerUnit(BagLayout layout, IH5Object file, BagReadOptions options, Func<double> stride)
    {
        if (layout is not BagLayout.Stamp)
            return 1;
        if (options.LevelZeroMicronsPerPixel is not (> 0 and var mpp))
            return null;

        var perMicron = 1 / mpp;
        if (InMicrometres(file))
            return perMicron;
        return stride() is 224 or 256 ? StampTileMicrons / stride() * perMicron : null;
    }

    /// <summary>Gets the side of a tile in level-0 pixels; null if the file does not state it, as CLAM's bags do not.</summary>
    public static double? FindSide(BagLayout layout, IH5Object file, IH5Object coords, BagReadOptions options)
    {
        if (layout is not BagLayout.Stamp)
            return BagAttributes.Number(coords, "patch_size_level0");

        // STAMP 2.0 calls the side in micrometres 'tile_size'.
        var stated = InMicrometres(file) ? BagAttributes.Number(file, "tile_size_um") ?? BagAttributes.Number(file, "tile_size") : null;
        return (stated ?? StampTileMicrons) / options.LevelZeroMicronsPerPixel;
    }

    private static bool InMicrometres(IH5Object file) =>
        BagAttributes.Text(file, "unit") is "um" || BagAttributes.Number(file, "tile_size_um") is not null || Version(file) >= 2;

    private static int Version(IH5Object file) =>
        int.TryParse(BagAttributes.Text(file, "stamp_version").Split('.')[0], out var major) ? major : 0;
}
