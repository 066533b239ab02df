using NetVips;

namespace Lamella.Pathology;

/// <summary>
/// A plain PNG, JPEG or TIFF as a slide with one level, for tissue cores and exported regions. Converts grey, CMYK and 16 bits to 8-bit
/// RGB, and transparency to white.
/// </summary>
internal sealed class PictureSlide : ISlide
{
    /// <summary>Maximum number of pixels; larger images need a pyramid.</summary>
    private const long MaxPixels = 1_000_000_000;

    /// <summary>Maximum number of pixels in memory; libvips keeps larger images in an unnamed temporary file.</summary>
    private const long MaxBytesInMemory = 64_000_000;

    private const string Description = "image-description";

    private static readonly double[] White = [255, 255, 255];
    private readonly Image pixels;

    static PictureSlide() => VipsLibrary.Prepare();

    private PictureSlide(Image pixels, SlideInfo info)
    {
        this.pixels = pixels;
        Levels = [new SlideLevel(pixels.Width, pixels.Height, 1, 1)];
        Info = info;
    }

    public SlideInfo Info { get; }

    public IReadOnlyList<SlideLevel> Levels { get; }

    public IReadOnlyList<IdentifyingInfo> Identifying { get; private init; } = [];

    public static bool IsPicture(string path) =>
        Path.GetExtension(path).ToLowerInvariant() is ".png" or ".jpg" or ".jpeg" or ".tif" or ".tiff";

    /// <summary>Returns true if an image has the four inks of a printer. No pixels are read.</summary>
    public static bool IsCmyk(string path)
    {
        try
        {
            using var source = Source.NewFromFile(path);
            using var image = Image.NewFromSource(source, access: Enums.Access.Sequential);
            return image.Interpretation is Enums.Interpretation.Cmyk;
        }
        catch (VipsException fault)
        {
            throw SlideException.Unreachable(path, "reading failed", fault);
        }
    }

    /// <summary>Opens and decodes an image.</summary>
    /// <exception cref="SlideException">The image is unreadable or too large.</exception>
    public static PictureSlide Open(string path)
    {
        var steps = new List<Image>();
        try
        {
            // libvips would interpret brackets in file names as options.
            var image = Then(
                Image.NewFromSource(Source.NewFromFile(path), access: Enums.Access.Sequential, failOn: Enums.FailOn.Truncated));
            if (image.Width * (long)image.Height > MaxPixels)
                throw SlideException.Unsupported($"A plain image of {image.Width} x "
                    + $"{image.Height} px is too large.", "Convert it to a pyramidal tiled TIFF.");
            var fields = image.GetFields();
            var identifying = IdentifyingInfo.Of(fields.Where(f => f.StartsWith("exif-", StringComparison.Ordinal)
                || f.Contains("description") || f.StartsWith("png-comment", StringComparison.Ordinal)), []);
            var description = fields.Contains(Description) ? image.Get(Description) as string : null;
            var claimed = Resolution.FromOme(description) ?? Claimed(image);
            var info = new SlideInfo(SlideInfo.Picture, image.Width, image.Height, claimed)
            {
                IsCmyk = image.Interpretation is Enums.Interpretation.Cmyk,
                Magnification = StatedMagnification.FromDescription(description ?? ""),
                HasColourProfile = fields.Contains("icc-profile-data"),
            };
            if (info.IsCmyk && !info.HasColourProfile)
            {
                // Without a profile, each ink is the lack of a colour, as TIFF defines it. libvips would assume a printing press.
                var light = Then(Then(image.Invert()).Linear([image.Format is Enums.BandFormat.Ushort ? 1 / 257.0 : 1], [0]));
                var rgb = Then(Then(light.ExtractBand(0, n: 3)).Multiply(Then(light.ExtractBand(3))));
                image = Then(Then(rgb.Linear([1 / 255.0], [0.5], uchar: true)).Copy(interpretation: Enums.Interpretation.Srgb));
            }

            if (image.Interpretation is not Enums.Interpretation.Srgb || image.Format is not Enums.BandFormat.Uchar)
                image = Then(image.Colourspace(Enums.Interpretation.Srgb));
            if (image.HasAlpha())
                image = Then(image.Flatten(background: White));
            if (image.Bands > 3)
                image = Then(image.ExtractBand(0, n: 3));
            if (image.Format is not Enums.BandFormat.Uchar)
                image = Then(image.Cast(Enums.BandFormat.Uchar));
            var decoded = image.Width * (long)image.Height <= MaxBytesInMemory ? image.CopyMemory() : CopyToFile(image);
            return new PictureSlide(decoded, info) { Identifying = identifying };
        }
        catch (VipsException fault) when (fault.Message.Contains("write", StringComparison.Ordinal))
        {
            throw SlideException.Unsupported("A large plain image needs a temporary file, and writing it failed.",
                "Free some space in the temporary folder (TMPDIR), or convert the image to a pyramidal tiled TIFF.");
        }
        catch (VipsException fault)
        {
            throw SlideException.Unreadable("the image is invalid", fault);
        }
        finally
        {
            steps.ForEach(step => step.Dispose());
        }

        Image Then(Image next)
        {
            steps.Add(next);
            return next;
        }
    }

    public (double X, double Y) Read(int level, long x, long y, int width, int height, Span<byte> bgrx)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(level, 0);
        byte[] rgb;
        using (var part = pixels.Crop((int)x, (int)y, width, height))
            rgb = part.WriteToMemory<byte>();
        for (int i = 0, from = 0, to = 0; i < width * height; i++, from += 3, to += 4)
            (bgrx[to], bgrx[to + 1], bgrx[to + 2], bgrx[to + 3]) = (rgb[from + 2], rgb[from + 1], rgb[from], 255);
        return (x, y);
    }

    public void Dispose() => pixels.Dispose();

    /// <summary>Gets the resolution; libvips returns pixels per millimetre, or 1 if unknown.</summary>
    private static Resolution? Claimed(Image image) =>
        image is { Xres: > 0, Yres: > 0 } && !(image.Xres.Equals(1.0) && image.Yres.Equals(1.0))
            ? new Resolution(1000 / image.Xres, 1000 / image.Yres, ResolutionSource.TiffTags)
            : null;

    private static Image CopyToFile(Image image)
    {
        var file = Image.NewTempFile("%s.v");
        try
        {
            image.Write(file);
            return file;
        }
        catch (VipsException)
        {
            // An open file would keep the disk full, so that the worker could not write its result.
            file.Dispose();
            throw;
        }
    }
}
