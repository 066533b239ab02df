using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Lamella.Evidence;

/// <summary>
/// The folder of a blinded reading of tiles. Readers get the folder <c>readers</c> and nothing else: the key and the answers lie beside it.
/// </summary>
internal sealed partial class TileReviewFolder(string folder)
{
    /// <summary>Name of the list of tiles in the readers' folder.</summary>
    public const string Index = "tiles.js";

    /// <summary>Name of the file that says where the tiles come from.</summary>
    public const string SourceName = "source.json";

    private const string ReadersName = "readers", PageName = "review.html", KeyName = "key.json", FeaturesName = "features.json",
        TissuesName = "tissues.json", AnswersName = "answers.json", PlacesName = "places.json", GalleriesName = "galleries.json",
        GalleriesPageName = "galleries.html";

    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    /// <summary>Gets the names of the files in the readers' folder that do not depend on the tiles.</summary>
    public static ImmutableArray<string> Viewer { get; } = [PageName, StyleSheet.Name, "review.css", "review.js"];

    /// <summary>Gets the folder that readers open.</summary>
    public string Readers => Path.Combine(folder, ReadersName);

    /// <summary>Gets the path of their page.</summary>
    public string Page => Path.Combine(Readers, PageName);

    /// <summary>Gets whether a reader has answered.</summary>
    public bool HasAnswers => File.Exists(AnswersFile);

    /// <summary>Gets whether all tiles are drawn: their list is written last.</summary>
    internal bool IsDrawn => File.Exists(Path.Combine(Readers, Index));

    /// <summary>Gets the path of the page with the galleries, which unblinds a reader.</summary>
    internal string GalleriesPage => Path.Combine(folder, GalleriesPageName);

    private string KeyFile => Path.Combine(folder, KeyName);

    private string FeaturesFile => Path.Combine(folder, FeaturesName);

    private string TissuesFile => Path.Combine(folder, TissuesName);

    private string AnswersFile => Path.Combine(folder, AnswersName);

    /// <summary>Saves the key.</summary>
    public void Save(TileKey key) => JsonFile.Replace(KeyFile, key, Json);

    /// <summary>Saves the features of each tile, by which the tissue of others is recognised.</summary>
    public void Save(IEnumerable<float[]> features) => JsonFile.Replace(FeaturesFile, features, Json);

    /// <summary>Saves what happens to results without each kind of tissue.</summary>
    public void Save(IEnumerable<TestedTissue> tissues) => JsonFile.Replace(TissuesFile, tissues, Json);

    /// <summary>Adds readers' answers; they replace earlier ones under the same name. One invalid file changes nothing.</summary>
    /// <param name="files">The files that the readers' page saved.</param>
    /// <exception cref="LamellaException">A file is missing or damaged, or belongs to other tiles.</exception>
    public IReadOnlyList<TileAnswers> Import(params IReadOnlyList<string> files)
    {
        var key = ReadKey();
        List<TileAnswers> added = [.. files.Select(file => ReadAnswers(file, key))];
        Add(added);
        return added;
    }

    /// <summary>Saves a reader's answers; they replace earlier ones under the same name.</summary>
    /// <exception cref="LamellaException">They belong to other tiles.</exception>
    public void Save(TileAnswers answers) => Add([answers.Fits(ReadKey()) ? answers
        : throw new LamellaException(ErrorCodes.UsageWrong, "The answers are about other tiles.", "Reload the page.")]);

    /// <summary>Reads a reader's answers; null before the first.</summary>
    public TileAnswers? Find(string reader) => ReadAnswers().Find(a => a.Reader.Equals(reader, StringComparison.OrdinalIgnoreCase));

    private void Add(List<TileAnswers> added)
    {
        // These rest on the answers.
        File.Delete(TissuesFile);
        JsonFile.Replace(AnswersFile, ReadAnswers().Concat(added).GroupBy(a => a.Reader, StringComparer.OrdinalIgnoreCase)
            .Select(own => own.Last() with { Reader = own.Key }), Json);
    }

    private TileAnswers ReadAnswers(string file, TileKey key)
    {
        var answers = JsonFile.Read<TileAnswers>(file, Json, "Save the answers again in the reader's page.")
            ?? throw new LamellaException(ErrorCodes.FileMissing, $"The file '{file}' does not exist.",
                "Choose the file that the reader's page has saved.");
        return answers.Fits(key)
            ? answers with { Reader = string.Join(' ', answers.Reader.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)) }
            : throw new LamellaException(ErrorCodes.UsageWrong, $"'{file}' does not have answers about the tiles of '{folder}'.",
                "Choose the folder whose page the reader used.");
    }

    /// <summary>Reads the tiles with all answers.</summary>
    /// <exception cref="LamellaException">There are no tiles or answers.</exception>
    public TileReading Read()
    {
        var reading = new TileReading(ReadKey(), [.. ReadAnswers()])
        {
            Tissues = [.. JsonFile.Read<List<TestedTissue>>(TissuesFile, Json) ?? []],
        };
        return reading.Readers.IsEmpty ? throw new LamellaException(ErrorCodes.FileMissing, $"'{folder}' has no answers of readers yet.",
            $"Import the files that the readers' page has saved: ./lamella review-tiles import {ShellWord.Quote(folder)} FILE") : reading;
    }

    /// <summary>Reads the key.</summary>
    /// <exception cref="LamellaException">No tiles were drawn here.</exception>
    public TileKey ReadKey() => JsonFile.Read<TileKey>(KeyFile, Json) ?? throw new LamellaException(ErrorCodes.FileMissing,
        $"'{folder}' has no tiles to review.", "Draw them: ./lamella review-tiles make RESULTS --data DIR --site SITE --out DIR");

    /// <summary>Reads the features of each tile.</summary>
    /// <exception cref="LamellaException">No tiles were drawn here.</exception>
    public IReadOnlyList<float[]> ReadFeatures() => JsonFile.Read<List<float[]>>(FeaturesFile, Json)
        ?? throw new LamellaException(ErrorCodes.FileMissing, $"'{folder}' has no features of tiles.", "Draw the tiles again.");

    /// <summary>
    /// Lists all that Lamella wrote, unless the tiles are of another study. The files that readers saved are theirs, and not among them.
    /// The key comes last, so that an interrupted deletion can resume.
    /// </summary>
    /// <exception cref="LamellaException">The key is damaged.</exception>
    public IReadOnlyList<string> ListFor(string study)
    {
        // The pictures are written before the key, so an interrupted draw leaves them alone.
        var pictures = PageFiles.List(folder).Where(name => Picture().IsMatch(name));
        using var key = JobFolder.OpenRegularFile(KeyFile);
        if (key is null)
            return [.. pictures];
        string[] others = [.. Viewer.Add(Index).Select(name => $"{ReadersName}/{name}"), FeaturesName, TissuesName, AnswersName,
            PlacesName, GalleriesName, GalleriesPageName, SourceName, KeyName];
        return ReadKey().Study == study ? [.. pictures, .. PageFiles.Find(folder, others)] : [];
    }

    /// <summary>Gets the name of a tile's picture in the readers' folder, or that of its surroundings.</summary>
    internal static string PictureOf(int tile, bool isAround) => $"tiles/{tile + 1:0000}{(isAround ? "-around" : "")}.jpg";

    internal void SavePlaces(IEnumerable<TilePlace> places) => JsonFile.Replace(Path.Combine(folder, PlacesName), places, Json);

    internal List<TilePlace> ReadPlaces() => JsonFile.Read<List<TilePlace>>(Path.Combine(folder, PlacesName), Json) ?? [];

    internal void SaveGalleries(List<TileGallery> galleries)
    {
        JsonFile.Replace(Path.Combine(folder, GalleriesName), galleries, Json);
        DurableFile.Replace(GalleriesPage, file => GalleryView.WritePage(file, galleries, ReadersName));
    }

    internal List<TileGallery> ReadGalleries() => JsonFile.Read<List<TileGallery>>(Path.Combine(folder, GalleriesName), Json) ?? [];

    internal List<TileAnswers> ReadAnswers() => JsonFile.Read<List<TileAnswers>>(AnswersFile, Json) ?? [];

    [GeneratedRegex(@"\Areaders/tiles/\d{4,}(-around)?\.jpg(\.part)?\z")]
    private static partial Regex Picture();
}
