namespace Lamella.Pathology;

/// <summary>Recognises slides in formats that Lamella does not support, so that they get a verdict and a remedy.</summary>
internal static class UnsupportedFormats
{
    private const string Converter = "Export the slide as tiled TIFF with its maker's program, or convert it: bioformats2raw FILE "
        + "slide.zarr && raw2ometiff --rgb slide.zarr slide.ome.tif";

    /// <summary>The first version of OpenSlide that reads CZI, and all large NDPI files.</summary>
    private static readonly Version Newer = new(4, 0, 1);

    /// <summary>Returns true if a file or folder is such a slide, by its name.</summary>
    public static bool Contains(string path) => NameOf(path) is not null;

    /// <summary>Returns true for a format of arrays, and for a Zarr store that has tables and no image, as LazySlide writes it.</summary>
    public static bool HasFeatures(string path)
    {
        if (HasEnding(path, ".zarr"))
            return Directory.Exists(Path.Combine(path, "tables")) && !Directory.Exists(Path.Combine(path, "0"));
        return Path.GetExtension(path).ToLowerInvariant() is ".npz" or ".h5ad" or ".parquet" or ".pkl" or ".safetensors";
    }

    /// <summary>Gets the name of the folder with the parts of a file: <c>_A007_</c> for <c>A007.vsi</c>; null for other files.</summary>
    public static string? FindFolderOfParts(string file) => HasEnding(file, ".vsi") ? $"_{Path.GetFileNameWithoutExtension(file)}_" : null;

    /// <summary>Refuses such a slide without opening it.</summary>
    /// <exception cref="SlideException">The file has an unsupported format.</exception>
    public static void Refuse(string path)
    {
        if (NameOf(path) is { } name)
            throw SlideException.Unsupported($"{name} is not supported.", Converter);
        if (HasEnding(path, ".czi") && !(OpenSlideLibrary.Version >= Newer))
            throw SlideException.Unsupported($"The format of Zeiss (CZI) needs OpenSlide {Newer} or newer.",
                $"Install it. Otherwise: {Converter}");
    }

    /// <summary>Gets the error for a file that OpenSlide fails to read although it may be sound; null for other files.</summary>
    /// <param name="error">The library's message, without file names.</param>
    public static SlideException? Explain(string path, string error) =>
        HasEnding(path, ".czi") ? SlideException.Unsupported($"OpenSlide cannot read this file: {error}.", Converter)
        : HasEnding(path, ".ndpi") && OpenSlideLibrary.Version < Newer
            && SlideOpener.Resolve(path) is { Exists: true, Length: > uint.MaxValue }
        ? SlideException.Unsupported($"OpenSlide {OpenSlideLibrary.Version} fails on some NDPI files above 4 GB: {error}.",
            $"Install OpenSlide {Newer} or newer. If the error remains, copy the slide again from the scanner.")
        : null;

    private static bool HasEnding(string path, string ending) => Path.GetExtension(path).Equals(ending, StringComparison.OrdinalIgnoreCase);

    private static string? NameOf(string path) => Path.GetExtension(path).ToUpperInvariant() switch
    {
        ".VSI" or ".ETS" => "The format of Olympus and Evident (VSI)",
        ".QPTIFF" => "The format of Akoya (QPTIFF)",
        ".ISYNTAX" => "The format of Philips (iSyntax)",
        ".ZARR" => "OME-Zarr",
        _ => null,
    };
}
