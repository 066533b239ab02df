using System.Diagnostics;

namespace Lamella.Bench;

/// <summary>Measures what the search for copied bags adds to <c>study check</c>, in processor time.</summary>
internal sealed class CopiesBenchmark : IBenchmark
{
    // All bags have equally many tiles, which is the worst case: every one must be read.
    private const int Bags = 10_000, Tiles = 200, Dimension = 64, Copies = 10;

    public string Name => "copies";

    public string Summary => "The search for copies among 10,000 bags, against the rest of 'study check'.";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        var slides = WriteData(scratch);
        var study = new DraftedStudy(Cli.Commands.All, Path.Combine(scratch, "study.yaml"), scratch);
        study.Draft("--table", Path.Combine(scratch, "table.csv"), "--site", "hospital", "--bags", Path.Combine(scratch, "bags"));

        // A process remembers a bag until its file changes, so each measurement starts with touched files.
        double Measure(Action work)
        {
            slides.ForEach(slide => File.SetLastWriteTimeUtc(slide.BagFile, DateTime.UnixEpoch));
            using var process = Process.GetCurrentProcess();
            var start = process.TotalProcessorTime;
            work();
            return (process.TotalProcessorTime - start).TotalSeconds;
        }

        var check = Measure(() => Xunit.Assert.Contains($"Used: {Bags - Copies:N0} slides", study.Check().Output));
        var search = Measure(() => Xunit.Assert.Equal(Copies, SlideCopies.Find(slides, slide => slide).Count));
        return
        [
            BenchmarkRow.Plain($"{Name}/check", check, "s"),
            BenchmarkRow.Plain($"{Name}/search", search, "s"),
            BenchmarkRow.AtMost($"{Name}/added", search / (check - search), "share", most: 0.2),
        ];
    }

    private static List<StudySlide> WriteData(string folder)
    {
        var contract = new FeatureContract
        {
            EncoderSha256 = "made-up",
            MicronsPerPixel = 1,
            TileSize = 1,
            Preprocessing = "none",
            Dimension = Dimension,
        };
        var slides = new List<StudySlide>();
        List<string> rows = ["patient,hospital,label"];
        for (var i = 0; i < Bags; i++)
        {
            // The last patients repeat the first.
            var person = i % (Bags - Copies);
            var random = new RandomStream(1, "copies", "", (ulong)person);
            float[] features = [.. Enumerable.Range(0, Tiles * Dimension).Select(_ => (float)random.NextDouble())];
            var id = $"P{i:00000}";
            var file = Path.Combine(folder, "bags", id + ".h5");
            BagFile.Write(file, new FeatureBag(id, Tiles, features, contract));
            slides.Add(new StudySlide(id, id, file, new BagReadOptions()));
            rows.Add($"{id},h{person % 3},{person % 2}");
        }

        File.WriteAllLines(Path.Combine(folder, "table.csv"), rows);
        return slides;
    }
}
