using Lamella.Federation;
using Lamella.Pathology;
using Lamella.Simulation;

namespace Samples;

/// <summary>
/// Extracts feature bags with an encoder of your own, which here describes a tile by a histogram of each colour.
/// The arguments are the folder of slides and the folder for the bags.
/// </summary>
internal sealed class OwnEncoder : ITileEncoder
{
    private const int Side = 64, Bins = 8;

    /// <summary>Gets what names the features. Change the name whenever they change, so that old and new bags are never mixed.</summary>
    public FeatureContract Contract { get; } = new()
    {
        EncoderSha256 = "colour histograms 1",
        MicronsPerPixel = 1,
        TileSize = Side,
        Preprocessing = "none",
        Dimension = 3 * Bins,
    };

    public int Dimension => Contract.Dimension;

    public int InputSize => Side;

    public int Batch => 32;

    public string Device => "1 thread";

    public static Task Main(string[] args)
    {
        using var encoder = new OwnEncoder();
        var done = SlideFeatures.Extract(args[0], args[1], encoder);
        return Console.Out.WriteLineAsync($"{done.Made} slides extracted, {done.Kept} kept, {done.Refused} refused.");
    }

    public void Encode(ReadOnlySpan<byte> rgb, Span<float> features)
    {
        features.Clear();
        for (var i = 0; i < rgb.Length; i++)
        {
            var (tile, colour) = (i / (3 * Side * Side), i % 3);
            features[(tile * Dimension) + (colour * Bins) + (rgb[i] * Bins / 256)] += 1f / (Side * Side);
        }
    }

    public void Dispose()
    {
    }
}
