namespace Lamella.Pathology.Tests;

/// <summary>Tests of a small study with slides. Its table names the slides, unless a test changes the map.</summary>
public abstract class SlideCohortTests : CohortTests
{
    private const int Dimension = 7;

    private protected SlideCohortTests()
    {
        var specimen = Protocol.Dictionary[1] with { Name = "specimen", Codes = ["core", "excision"] };
        Map = Map with { Slides = new SlideTableMap("patients.csv", "slide", "id"), Bags = "store/bags" };
        Protocol = Protocol with
        {
            Dictionary = Protocol.Dictionary.Add(specimen),
            Inputs = new InputSpec { Bags = new BagInput { Dimension = Dimension } },
            Split = new CrossValidation(3),
            Stain = "H&E",
        };
        Directory.CreateDirectory(PathOf("store", "bags"));
    }

    private protected void IncludeCores() => Protocol = Protocol with { Include = [new Criterion("specimen") { Codes = ["core"] }] };

    private protected void Filter(string column, string value) => Map = Map with { Where = Map.Where.Add(column, [value]) };

    private protected static float[][] TilesOf(string glass)
    {
        var random = new RandomStream(1, "bags", glass, 0);
        return [.. Enumerable.Range(0, 5 * Dimension).Select(_ => (float)random.NextDouble()).Chunk(Dimension)];
    }

    private protected void WriteBag(string slide, IEnumerable<float[]> tiles)
    {
        float[] features = [.. tiles.SelectMany(tile => tile)];
        var contract = new FeatureContract
        {
            EncoderSha256 = "made-up",
            MicronsPerPixel = 1,
            TileSize = 1,
            Preprocessing = "none",
            Dimension = Dimension,
        };
        BagFile.Write(PathOf("store", "bags", slide + ".h5"), new FeatureBag(slide, features.Length / Dimension, features, contract));
    }

    /// <summary>Gives each slide a bag of its own.</summary>
    private protected void WriteBags(IEnumerable<string> slides)
    {
        foreach (var slide in slides)
            WriteBag(slide, TilesOf(slide));
    }

    private protected static string Used(Cohort cohort) => string.Join(' ', cohort.UsedSlides.Select(slide => slide.Slide));

    private protected static string Ids(Cohort cohort) => string.Join(' ', cohort.Patients.Select(patient => patient.Id));
}
