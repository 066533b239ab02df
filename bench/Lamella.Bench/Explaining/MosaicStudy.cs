namespace Lamella.Bench;

/// <summary>A drafted study of three small hospitals on mosaics of real tiles, from the slides to the tiles of its review.</summary>
/// <param name="source">The folder of labelled tiles. Hospitals share none.</param>
internal sealed class MosaicStudy(string source, string folder, int seed)
{
    public const string Planted = "tumour";

    /// <summary>The tiles' labels tell only tumour. Other tissue is named by its mean brightness, of 255.</summary>
    private const int MinFat = 200, MaxLymphocytes = 140;

    private static readonly string[] Hospitals = ["alder", "birch", "cedar"];

    public async Task<List<MosaicReview>> ReviewAsync()
    {
        var contract = PathOf("contract.json");
        var draft = PathOf("study.yaml");
        Directory.CreateDirectory(folder);
        await RunAsync("encoder", "contract", "builtin", "--tile-size", "96", "--mpp", ".97", "--out", contract);
        foreach (var (index, hospital) in Hospitals.Index())
        {
            await RunAsync("slides", "build", "--from", source, "--source-mpp", ".97", "--seed", $"{seed}", "--hospital", hospital,
                "--part", $"{index + 1}/{Hospitals.Length}", "--slides", "30", "--size", "14", "--out", PathOf(hospital));
            await RunAsync("slides", "extract", PathOf(hospital, "slides"), "--table", PathOf(hospital, "slides.csv"),
                "--contract", contract, "--out", PathOf(hospital, "store"));
        }

        await RunAsync(["study", "new", "--table", .. Hospitals.Select(hospital => PathOf(hospital, "slides.csv")),
            "--bags", .. Hospitals.Select(hospital => PathOf(hospital, "store")), "--out", draft]);
        await RunAsync("simulate", draft, "--data", folder, "--out", PathOf("results"), "--set", "title=Mosaics", "question=Which tissue?");

        var minimumCell = ResultsProtocol.Read(PathOf("results")).Reporting.MinimumCell;
        var reviews = new List<MosaicReview>();
        foreach (var hospital in Hospitals)
        {
            var place = PathOf($"tiles-{hospital}");
            await RunAsync("review-tiles", "make", PathOf("results"), "--data", folder, "--site", hospital, "--out", place);
            var review = new TileReviewFolder(place);
            var truth = NameTiles(hospital, review).Select(name => TissueKinds.Ready.IndexOf(name));
            reviews.Add(new MosaicReview(review.ReadKey(), [.. truth], minimumCell));
        }

        return reviews;
    }

    private static Task<string> RunAsync(params string[] words) => DemoTerminal.DoAsync(CancellationToken.None, words);

    private static bool IsInLesion(string truthFile, TilePlace tile)
    {
        var half = tile.Side / 2;
        foreach (var lesion in JsonElement.Parse(File.ReadAllText(truthFile)).GetProperty("features").EnumerateArray())
        {
            var rings = lesion.GetProperty("geometry").GetProperty("coordinates").Deserialize<List<List<int[]>>>()!
                .ConvertAll(ring => ring.ConvertAll(corner => (corner[0], corner[1])));
            if (new SlideRegion(rings[0], rings[1..]).Contains(tile.X + half, tile.Y + half))
                return true;
        }

        return false;
    }

    private static string NameByBrightness(string picture)
    {
        using var image = NetVips.Image.NewFromFile(picture);
        return image.Avg() switch
        {
            >= MinFat => "fat",
            <= MaxLymphocytes => "lymphocytes",
            _ => "stroma",
        };
    }

    private IEnumerable<string> NameTiles(string hospital, TileReviewFolder review)
    {
        using var store = SlideStore.OpenForReading(PathOf(hospital, "store"));
        var names = store.Catalogue.Slides().ToDictionary(slide => slide.Slide, slide => Path.GetFileNameWithoutExtension(slide.File));
        foreach (var (index, tile) in review.ReadPlaces().Index())
        {
            var picture = Path.Combine(review.Readers, TileReviewFolder.PictureOf(index, isAround: false));
            yield return IsInLesion(PathOf(hospital, "truth", $"{names[tile.Slide]}.geojson"), tile) ? Planted : NameByBrightness(picture);
        }
    }

    private string PathOf(params string[] parts) => Path.Combine([folder, .. parts]);
}

/// <param name="Truth">The place of each tile's tissue among the ready kinds.</param>
internal sealed record MosaicReview(TileKey Key, ImmutableArray<int> Truth, int MinimumCell);
