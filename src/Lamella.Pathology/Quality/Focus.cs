namespace Lamella.Pathology;

/// <summary>Measures the sharpness of a tile.</summary>
internal static class Focus
{
    /// <summary>
    /// Calculates the variance of the 4-neighbour Laplacian of the grey levels (Pech-Pacheco et al. 2000), without the outermost pixels. It
    /// depends on sharpness and content, so use the median over a slide's tissue tiles. Grey is 0 to 255 (ITU-R BT.601). Returns 0 for a
    /// tile under 3 pixels in either direction.
    /// </summary>
    /// <param name="rgb">width * height * 3 bytes.</param>
    /// <param name="width">Pixels per row.</param>
    /// <param name="height">Rows.</param>
    public static double LaplacianVariance(ReadOnlySpan<byte> rgb, int width, int height)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(rgb.Length, width * height * 3);
        if (width < 3 || height < 3)
            return 0;
        // Uses whole numbers (256ths of a grey level), which give the same sums on any machine.
        var grey = new int[width * height];
        for (int i = 0, at = 0; i < grey.Length; i++, at += 3)
            grey[i] = (77 * rgb[at]) + (150 * rgb[at + 1]) + (29 * rgb[at + 2]);
        long sum = 0;
        double squares = 0;
        for (var y = 1; y < height - 1; y++)
        {
            for (var i = (y * width) + 1; i < ((y + 1) * width) - 1; i++)
            {
                var laplacian = grey[i - 1] + grey[i + 1] + grey[i - width] + grey[i + width] - (4 * grey[i]);
                sum += laplacian;
                squares += (double)laplacian * laplacian;
            }
        }

        var count = (width - 2.0) * (height - 2);
        var mean = sum / count;
        return Math.Max(0, (squares / count) - (mean * mean)) / 65536;
    }
}
