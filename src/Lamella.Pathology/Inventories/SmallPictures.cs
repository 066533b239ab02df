using NetVips;

namespace Lamella.Pathology;

/// <summary>
/// Finds the thumbnails, masks and heatmaps that other programs leave near slides. It goes by the files' relation to each other, and not
/// by words in their names. Only headers are read. A picture that states a microscope's resolution is always a slide.
/// </summary>
internal sealed class SmallPictures
{
    /// <summary>The longest side of a picture that is small beside any slide, in pixels.</summary>
    private const int MaxSide = 2048;

    /// <summary>Among plain pictures, a reduced copy has at most a third of its original's sides, and the same shape within 5 %.</summary>
    private const double MinReduction = 3, MaxDistortion = 1.05;

    /// <summary>Screens and printers state far larger pixels than this, in micrometres.</summary>
    private const double MaxMicronsPerPixel = 8;

    private readonly string folder;
    private readonly NameSearch originals;

    private SmallPictures(string folder, IReadOnlyList<string> slides)
    {
        this.folder = folder;
        var namesakes = slides.GroupBy(SlidePaths.StemOf, StringComparer.OrdinalIgnoreCase);
        originals = new NameSearch(namesakes.Select(same => (FindOriginal([.. same]), same.Key, same.Key)));
    }

    /// <summary>The kinds of file, from the one that programs most likely make of a slide.</summary>
    private enum FileKind
    {
        Picture,
        Tiff,
        Scanner,
    }

    /// <param name="slides">Paths relative to the folder.</param>
    public static HashSet<string> Find(string folder, IReadOnlyList<string> slides)
    {
        var candidates = slides.Where(PictureSlide.IsPicture).ToList();
        if (candidates.Count == 0)
            return [];

        var derived = candidates.Where(new SmallPictures(folder, slides).IsDerived).ToHashSet();

        // A folder of thumbnails may also have those of slides that are missing.
        var folders = candidates.Where(IsPlain).GroupBy(Path.GetDirectoryName).Where(own => 2 * own.Count(derived.Contains) > own.Count());
        derived.UnionWith([.. folders.SelectMany(own => own).Where(file => !derived.Contains(file) && IsSmall(folder, file))]);
        return derived;
    }

    /// <summary>Finds the masks among another program's results: no other slides exist, and most are named like its features.</summary>
    public static List<string> FindMasks(string folder, List<FoundFile> files)
    {
        var pictures = files.Where(file => file.IsUsedSlide).Select(file => file.Path).ToList();
        var bags = files.Where(file => BagFiles.Endings.Contains(Path.GetExtension(file.Path))).Select(file => file.Path);
        var stems = bags.Select(SlidePaths.StemOf).ToHashSet();
        var areNamedAlike = 2 * pictures.Count(picture => stems.Contains(SlidePaths.StemOf(picture))) > pictures.Count;

        // Whoever names the pictures' own folder means them.
        return areNamedAlike && pictures.TrueForAll(picture => picture.Contains('/') && IsMask(picture)) ? pictures : [];

        bool IsMask(string picture) => IsPlain(picture) && ReadHeader(folder, picture) is { StatesResolution: false };
    }

    /// <summary>Gets whether a file is a PNG or a JPEG by its name.</summary>
    public static bool IsPlain(string file) => KindOf(file) == FileKind.Picture;

    /// <summary>Gets whether a picture is too small to be taken for a slide beside a scanner's.</summary>
    public static bool IsSmall(string folder, string file) => ReadHeader(folder, file) is { StatesResolution: false, IsSmall: true };

    private static FileKind KindOf(string file)
    {
        if (!PictureSlide.IsPicture(file))
            return FileKind.Scanner;
        return Path.GetExtension(file).StartsWith(".tif", StringComparison.OrdinalIgnoreCase) ? FileKind.Tiff : FileKind.Picture;
    }

    private static bool IsReduced(Header small, Header? large)
    {
        if (large is null)
            return false;

        var across = (double)large.Width / small.Width;
        var down = (double)large.Height / small.Height;
        return Math.Min(across, down) >= MinReduction && Math.Max(across / down, down / across) <= MaxDistortion;
    }

    private static long CountBytes(string path) => SlideOpener.Resolve(path) is { Exists: true } found ? found.Length : 0;

    private string FindOriginal(List<string> namesakes) => namesakes.Count == 1 ? namesakes[0]
        : namesakes.MaxBy(file => (KindOf(file), CountBytes(Path.Combine(folder, file))))!;

    private bool IsDerived(string file)
    {
        var kind = KindOf(file);
        var named = originals.FindEach(new NameParts(SlidePaths.StemOf(file)))
            .Where(claim => claim.IsPlain && claim.Patient != file)
            .Select(claim => claim.Patient)
            .ToList();
        if (named.Count == 0 || ReadHeader(folder, file) is not { StatesResolution: false } own)
            return false;
        if (named.Exists(original => KindOf(original) > kind) && (own.IsSmall || kind == FileKind.Picture))
            return true;
        return named.Exists(original => KindOf(original) == kind && IsReduced(own, ReadHeader(folder, original)));
    }

    /// <returns>Null if the header is unreadable. The extraction then says why.</returns>
    private static Header? ReadHeader(string folder, string file)
    {
        const double MicronsPerMillimetre = 1000;
        var path = Path.Combine(folder, file);
        if (CountBytes(path) == 0)
            return null;

        try
        {
            VipsLibrary.Prepare();
            using var source = Source.NewFromFile(path);
            using var image = Image.NewFromSource(source, access: Enums.Access.Sequential);
            var description = image.Contains("image-description") ? image.Get("image-description") as string : null;
            var statesResolution = MicronsPerMillimetre / image.Xres <= MaxMicronsPerPixel || Resolution.FromOme(description) is not null;
            return new Header(image.Width, image.Height, statesResolution);
        }
        catch (VipsException)
        {
            return null;
        }
    }

    private sealed record Header(int Width, int Height, bool StatesResolution)
    {
        public bool IsSmall => Math.Max(Width, Height) <= MaxSide;
    }
}
