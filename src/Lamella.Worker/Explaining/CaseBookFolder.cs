using System.Text.Encodings.Web;

namespace Lamella.Worker;

/// <summary>Writes the files of a case book, names them, and deletes those of earlier patients.</summary>
internal sealed class CaseBookFolder(string folder, SlideFiles slides) : ICasePictures
{
    /// <summary>Name of the folder with the features that a prediction has extracted.</summary>
    public const string ExtractedName = "extracted";

    private const string Index = CaseBookFiles.Index, QuPath = CaseBookFiles.QuPath;

    /// <summary>um/px of slides that are not shown at full size.</summary>
    private const double PictureResolution = 1;

    /// <summary>Gets the format in which a page reads its data.</summary>
    public static JsonSerializerOptions Format { get; } = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        Encoder = JavaScriptEncoder.Default,
        NumberHandling = System.Text.Json.Serialization.JsonNumberHandling.AllowNamedFloatingPointLiterals,
    };

    private readonly Dictionary<string, (SlideRecord Slide, int X, int Y, double Side, int Pixels)> tiles = [];
    private readonly Dictionary<string, QuPathMap> maps = [];
    private readonly CaseFigures figures = new(folder);

    /// <summary>Names of this run's files; those of a slide's pyramid, of its map, or of a figure have one name together.</summary>
    private readonly HashSet<string> current = [];

    /// <summary>Checks that a folder is empty, or has an earlier case book.</summary>
    /// <exception cref="LamellaException">It has other files.</exception>
    public static void Require(string folder)
    {
        var entries = Directory.Exists(folder) ? Directory.EnumerateFileSystemEntries(folder) : [];
        var finished = entries.Where(entry => !entry.EndsWith(DurableFile.TemporaryExtension, StringComparison.Ordinal));
        if (finished.Any(entry => Path.GetFileName(entry) != ExtractedName) && !new CaseBookFiles(folder).IsUsed)
            throw new LamellaException(ErrorCodes.OutputNotEmpty, $"'{folder}' contains other files.",
                "Choose an empty folder with --out.");
    }

    /// <summary>
    /// Replaces the index of an earlier case book until this one is complete: with it, a case would be shown under another patient's name.
    /// </summary>
    public void Begin()
    {
        DurableFile.CreateFolder(folder);
        DurableFile.ReplaceText(Path.Combine(folder, Index),
            "document.body.textContent = 'This page is not complete. Repeat the command that wrote it.';\n");
    }

    public (string Name, SlidePyramid Pyramid) AddSlide(SlideRecord record, string slide, bool isFullSize, CancellationToken cancellation)
    {
        // The previous slide of an archive is deleted when this one is fetched.
        if (record.IsArchived)
            WriteTiles(cancellation);
        using var opened = SlideOpener.Open(slides.Locator.Locate(record, cancellation), cancellationToken: cancellation);
        var scale = isFullSize ? 1 : Math.Max(1, PictureResolution / record.Measures.MicronsPerPixel ?? 1);

        // Pictures of earlier runs are used again, so their names say all that they depend on.
        var name = Name($"slides/{slide}-{scale:G6}");
        return (name, SlidePyramid.Write(opened, scale, Path.Combine(folder, name), cancellation));
    }

    /// <summary>Adds a tile's picture, which is written once however often it is shown.</summary>
    public string AddTile(SlideRecord record, string slide, int x, int y, double side, int pixels)
    {
        var name = Name($"tiles/{slide}-{side:G6}-{pixels}/{x}-{y}.jpg");
        tiles[name] = (record, x, y, side, pixels);
        return name;
    }

    public void AddMap(SlideRecord slide, QuPathMap map) => maps[Name($"{QuPath}/{slides.NameOf(slide)}")] = map;

    /// <inheritdoc cref="CaseFigures.Add"/>
    public CaseData AddFigures(string patient, CaseData data) => figures.Add(patient, data);

    /// <summary>Writes a patient's slides and tiles.</summary>
    /// <param name="number">Number of the patient in the index.</param>
    public void Write(int number, CaseData data) => WriteScript(Name($"case-{number}.js"), $"book.load({number},", data);

    /// <summary>Writes the index and all that was added, and deletes what earlier runs wrote about other patients.</summary>
    /// <returns>The path of the page.</returns>
    public string Write(CaseIndex index, CancellationToken cancellation)
    {
        WriteTiles(cancellation);
        current.UnionWith(figures.Write(index.Output, index.Range[0], cancellation));
        WriteScript(Index, "book.open(", index with { Figure = figures.PanelName });
        if (maps.Count > 0)
            WriteMaps(index.Range[0]);
        ViewerFiles.WriteTo(folder, CaseBookFiles.Viewer);
        new CaseBookFiles(folder).DeletePatientsExcept(current);
        return Path.Combine(folder, CasesJob.Page);
    }

    /// <summary>Writes the maps for QuPath, with the script that shows them.</summary>
    /// <param name="range">Contribution at which colours end.</param>
    public void WriteMaps(double range)
    {
        foreach (var (name, map) in maps)
            map.Write(Path.Combine(folder, name), range);
        ViewerFiles.WriteTo(Path.Combine(folder, QuPath), [CaseBookFiles.QuPathScript]);
    }

    private string Name(string name)
    {
        current.Add(name);
        return name;
    }

    private void WriteScript(string name, string call, object value) =>
        DurableFile.ReplaceText(Path.Combine(folder, name), call + JsonSerializer.Serialize(value, value.GetType(), Format) + ");\n");

    /// <summary>Writes the pictures of tiles; keeps those that exist. Each slide is opened once for all its tiles.</summary>
    private void WriteTiles(CancellationToken cancellation)
    {
        // Most slides give only a few similar tiles, so the cores share the slides. An archive has at most one of them fetched.
        var missing = tiles.Where(tile => !File.Exists(Path.Combine(folder, tile.Key))).GroupBy(tile => tile.Value.Slide);
        var located = missing.Select(ofSlide => (File: slides.Locator.Locate(ofSlide.Key, cancellation), Tiles: ofSlide)).ToList();
        AllCores.ForEach(located, ofSlide =>
        {
            using var slide = SlideOpener.Open(ofSlide.File, cancellationToken: cancellation);
            foreach (var (name, (_, x, y, side, pixels)) in ofSlide.Tiles)
            {
                cancellation.ThrowIfCancellationRequested();
                SlidePyramid.WriteSquare(slide, x, y, side, pixels, Path.Combine(folder, name));
            }
        });
    }
}
