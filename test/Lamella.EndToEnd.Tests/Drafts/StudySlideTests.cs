namespace Lamella.EndToEnd.Tests;

/// <summary>A drafted study on a table with a biopsy, a resection and an immunostain for each patient. Only the biopsy is noise.</summary>
public sealed class StudySlideTests : TableDraftTests
{
    private const string NoBaselines = "baselines={local: false, ensemble: false, pooled: false}";

    private static readonly FeatureContract Contract =
        new() { EncoderSha256 = "made-up", MicronsPerPixel = 1, TileSize = 1, Preprocessing = "none", Dimension = 8 };

    [Fact]
    public async Task The_report_rests_on_the_biopsies_and_a_validation_omits_their_copies()
    {
        var table = WritePatients("p", copied: 0);
        DraftFrom(table, $"--bags {PathOf("bags")} --head linear --outcome outcome --include specimen=biopsy");
        Assert.Contains("Used: 80 slides of 80 patients", Drafted.Check().Output);

        var results = await SimulateAsync(Drafted, NoBaselines);

        var report = File.ReadAllText(Path.Combine(results.Folder, "report.html"));
        Assert.Matches(@"reached AUC 0\.[3-6]", report);
        const string LeftOut = "Slides left out: 80";
        Assert.Matches($"{LeftOut}, not selected.*{LeftOut}, another stain.*; 80 slides", report);

        // Ten of the 27 patients of h0 return under new ids.
        WritePatients("q", copied: 30);
        Drafted.Run("study", "evaluate", results.Folder, "--sites", "elm", "--out", PathOf("later.yaml"));
        File.Copy(MapOf("h0"), PathOf("later", "elm.map.yaml"));
        var check = Drafted.Run("study", "check", PathOf("later.yaml"), "--data", Folder).Output;
        Assert.Matches("(?s)17 slides of 17 patients.*trained on 10 patients, who are not tested", check);

        // An adjustment of risks omits the same ten.
        var trained = TrainedSlidesFile.Read(PathOf("later.yaml"), ProtocolReader.ReadOrThrow(PathOf("later.yaml")));
        var map = MapReader.WithFullPaths(MapReader.ReadOrThrow(MapOf("h0")), Folder);
        var returning = TrainedModel.Open(results.Folder).Read(map, "map.yaml");
        Assert.Equal((27, 17), (returning.ListUnseen(trained: null).Count, returning.ListUnseen(trained).Count));
    }

    /// <param name="copied">How many of the patients have the slides of those whose ids start with p.</param>
    private string WritePatients(string prefix, int copied)
    {
        for (var row = 0; row < Rows; row++)
        {
            var random = new RandomStream(1, "bags", row / 3 < copied ? "p" : prefix, (ulong)row);
            var shift = row % 3 > 0 && Outcome(row / 3) is "yes" ? 5 : 0;
            float[] features = [.. Enumerable.Range(0, Contract.Dimension).Select(_ => (float)random.NextGaussian() + shift)];
            BagFile.Write(PathOf("bags", $"{prefix}s{row}.h5"), new FeatureBag("slide", 1, features, Contract));
        }

        return WriteAs("table.csv", ("patient", row => $"{prefix}{row / 3}"), ("slide", row => $"{prefix}s{row}"),
            ("hospital", row => $"h{row / 3 % 3}"), ("specimen", row => row % 3 == 1 ? "resection" : "biopsy"),
            ("stain", row => row % 3 == 2 ? "CD8" : "H+E"), ("outcome", row => Outcome(row / 3)));
    }
}
