using System.Collections.Concurrent;

namespace Lamella.Testing;

/// <summary>Painted H&amp;E tissue in memory, which tests alter at known places before they write it as a slide.</summary>
internal sealed class PaintedPicture : IRegionPainter
{
    /// <summary>Width and height in pixels: 10 x 8 tiles of 224 px.</summary>
    public const int Width = 2240, Height = 1792;

    private const int Square = 256;
    private static readonly ConcurrentDictionary<(string Hospital, double MicronsPerPixel), byte[]> Painted = new();
    private readonly double micronsPerPixel;
    private byte[] pixels;

    /// <param name="hospital">One of <see cref="PaintedSlideBuilder.Hospitals"/>, each with its own stain and scanner.</param>
    /// <param name="micronsPerPixel">Resolution of the scanner.</param>
    public PaintedPicture(string hospital, double micronsPerPixel = SlideZoo.MicronsPerPixel)
    {
        this.micronsPerPixel = micronsPerPixel;
        var profile = HospitalProfile.All.Single(profile => profile.Id == hospital);
        Ground = ((byte)profile.Glass[0], (byte)profile.Glass[1], (byte)profile.Glass[2]);
        pixels = (byte[])Painted.GetOrAdd((hospital, micronsPerPixel), _ => Paint(profile, micronsPerPixel)).Clone();
    }

    public (byte Red, byte Green, byte Blue) Ground { get; }

    private static byte[] Paint(HospitalProfile hospital, double micronsPerPixel)
    {
        var stream = new RandomStream(1, hospital.Id, Purposes.Synthetic, 0);
        var painter = new TissuePainter(hospital, TissuePlan.Draw(ref stream, Width, Height, tissueShare: 0.6, lesionShare: 0.2),
            micronsPerPixel);
        var (pixels, square) = (new byte[Width * Height * 3], new byte[Square * Square * 3]);
        for (var y = 0; y < Height; y += Square)
        {
            for (var x = 0; x < Width; x += Square)
            {
                for (var i = 0; i < square.Length; i += 3)
                    (square[i], square[i + 1], square[i + 2]) = painter.Ground;
                painter.Paint(x, y, Square, square);
                Copy(square, 0, 0, Square, pixels, x, y, Width);
            }
        }

        return pixels;
    }

    /// <summary>Blurs everything left of <paramref name="right"/> as a lens does that is out of focus.</summary>
    /// <param name="radius">Of three box filters; their standard deviation is about the same in pixels.</param>
    public void Blur(int right, int radius)
    {
        for (var pass = 0; pass < 3; pass++)
        {
            pixels = Smooth(pixels, right, radius, 3);
            pixels = Smooth(pixels, right, radius, Width * 3);
        }
    }

    /// <summary>Draws ink on the cover glass left of <paramref name="right"/>, through which the tissue can be seen.</summary>
    /// <param name="light">Share of red, green and blue that passes.</param>
    public void Ink(int right, (double Red, double Green, double Blue) light)
    {
        double[] passes = [light.Red, light.Green, light.Blue];
        ForEach(0, right, i => pixels[i] = (byte)(pixels[i] * passes[i % 3]));
    }

    /// <summary>Lays the tissue in three layers between two columns: light passes all of them.</summary>
    public void Fold(int left, int right)
    {
        var flat = (byte[])pixels.Clone();
        byte[] glass = [Ground.Red, Ground.Green, Ground.Blue];
        ForEach(left, right, i =>
        {
            double Passes(int layer) => Math.Min(1, flat[i + (layer * 37 * 3)] / (double)glass[i % 3]);
            pixels[i] = (byte)(flat[i] * Passes(1) * Passes(2));
        });
    }

    /// <summary>Writes the picture as a slide.</summary>
    public void Write(string path) => PyramidWriter.Write(path, Width, Height, this,
        new PyramidOptions { MicronsPerPixel = micronsPerPixel }, CancellationToken.None);

    public bool Paint(int x, int y, int side, Span<byte> rgb)
    {
        var square = rgb.ToArray();
        Copy(pixels, x, y, Width, square, 0, 0, side);
        square.CopyTo(rgb);
        return true;
    }

    /// <summary>Copies as much as both pictures have from one place on.</summary>
    private static void Copy(byte[] from, int x, int y, int width, byte[] to, int toX, int toY, int toWidth)
    {
        var columns = Math.Min(width - x, toWidth - toX);
        for (var row = 0; (y + row + 1) * width * 3 <= from.Length && (toY + row + 1) * toWidth * 3 <= to.Length; row++)
            from.AsSpan((((y + row) * width) + x) * 3, columns * 3).CopyTo(to.AsSpan((((toY + row) * toWidth) + toX) * 3));
    }

    private static byte[] Smooth(byte[] from, int right, int radius, int step)
    {
        var to = (byte[])from.Clone();
        ForEach(0, right, i =>
        {
            var (sum, count) = (0, 0);
            for (var at = i - (radius * step); at <= i + (radius * step); at += step)
            {
                if (at >= 0 && at < from.Length)
                    (sum, count) = (sum + from[at], count + 1);
            }

            to[i] = (byte)(((2 * sum) + count) / (2 * count));
        });
        return to;
    }

    private static void ForEach(int left, int right, Action<int> change) => Parallel.For(0, Height, y =>
    {
        for (var i = ((y * Width) + left) * 3; i < ((y * Width) + right) * 3; i++)
            change(i);
    });
}
