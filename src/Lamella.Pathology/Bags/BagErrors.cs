using System.Numerics;
using System.Runtime.InteropServices;

namespace Lamella.Pathology;

/// <summary>Creates the errors for invalid bags.</summary>
internal static class BagErrors
{
    public static LamellaException Missing(string path) =>
        new(ErrorCodes.FileMissing, $"The bag '{path}' does not exist.", "Check the path, or create the bags: "
            + "./lamella slides extract SLIDES --out STORE");

    public static LamellaException Corrupt(string path, string what, Exception? inner = null) =>
        new(ErrorCodes.BagCorrupt, $"'{path}' {what}", "Copy the file again, or delete it and repeat the extraction.", inner);

    public static LamellaException Unsupported(string path, string what) => new(ErrorCodes.BagCorrupt, $"'{path}' {what}",
        "Save the features again as one uncompressed table of floats, with a row for each tile.");

    public static LamellaException OnlyCoordinates(string path) =>
        new(ErrorCodes.BagCorrupt, $"'{path}' has only the coordinates of tiles, and no features.",
            "Give the folder of the slides, so that Lamella encodes them. Or give the folder into which your program writes features.");

    public static LamellaException NotDeclared(string path, BagLayout layout) =>
        new(
            ErrorCodes.ContractMismatch,
            $"'{path}' ({layout}) does not state the encoder, resolution and tile size of its features.",
            "Declare them in map.yaml under declaredContract (encoderSha256, micronsPerPixel, tileSize, preprocessing, dimension).");

    public static LamellaException Differs(string path, string field, object found, object asked) =>
        new(
            ErrorCodes.ContractMismatch,
            $"'{path}' has another {field}: {found} instead of {asked}.",
            "Extract all bags with the same contract, or correct the declared contract.");

    /// <summary>Throws if a feature is NaN or infinite, and names its row.</summary>
    public static void RequireFinite(string path, ReadOnlySpan<float> features, int dimension)
    {
        // Checks all values quickly; searches for the position only after a failure.
        if (AllFinite(features))
            return;
        for (var i = 0; i < features.Length; i++)
        {
            if (!float.IsFinite(features[i]))
                throw new LamellaException(
                    ErrorCodes.FeatureNotFinite,
                    $"'{path}' contains {features[i]} in tile row {i / dimension}, feature {i % dimension}.",
                    "Create the bag again. If the error remains, exclude this tile.");
        }
    }

    public static bool AllFinite(ReadOnlySpan<float> values)
    {
        // A float is NaN or infinite exactly when all bits of its exponent are set.
        var exponent = new Vector<int>(0x7F800000);
        var bits = MemoryMarshal.Cast<float, int>(values);
        var vectors = MemoryMarshal.Cast<int, Vector<int>>(bits);
        foreach (var vector in vectors)
        {
            if (Vector.EqualsAny(vector & exponent, exponent))
                return false;
        }

        foreach (var value in values[(vectors.Length * Vector<int>.Count)..])
        {
            if (!float.IsFinite(value))
                return false;
        }

        return true;
    }
}
