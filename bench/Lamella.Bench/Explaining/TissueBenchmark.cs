namespace Lamella.Bench;

/// <summary>Whether the tissue review names a planted tissue first, and names none when readers guess.</summary>
internal sealed class TissueBenchmark : IBenchmark
{
    private const int FirstSeed = 21, Seeds = 20, GuessesPerSeed = 50;
    private const double WrongShare = 0.1;

    public string Name => "tissue";

    public string Summary => "how often drafted studies on mosaics of real tiles name the planted tumour first, and any tissue by chance";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        if (RealData.Find("pcam") is not { } tiles)
            return [BenchmarkRow.Plain("tissue/skipped, because the data lack pcam", null, "")];
        var missed = 0;
        var withOthers = 0;
        var byChance = 0;
        foreach (var seed in Enumerable.Range(FirstSeed, Seeds))
        {
            var folder = Path.Combine(scratch, $"{seed}");
            var reviews = new MosaicStudy(tiles, folder, seed).ReviewAsync().GetAwaiter().GetResult();
            var random = new RandomStream((ulong)seed, "readers", "answers", 0);
            var choices = TissueKinds.Ready.Length + 1;
            int Read(int truth) => random.NextDouble() < WrongShare ? (truth + 1 + random.NextInt(choices - 1)) % choices : truth;

            var named = ListNamed(reviews, Read);
            Console.Error.WriteLine($"seed {seed}: {string.Join(", ", named.Select(e => $"{e.Tissue} {TissueAnswer.Show(e.Excess)}"))}");
            missed += named is [{ Tissue: MosaicStudy.Planted, Raises: true }, ..] ? 0 : 1;
            withOthers += named.Exists(effect => effect.Tissue != MosaicStudy.Planted) ? 1 : 0;
            byChance += Enumerable.Range(0, GuessesPerSeed).Count(guess => ListNamed(reviews, _ => random.NextInt(choices)).Count > 0);
            DurableFile.Delete(folder);
        }

        const int Guesses = Seeds * GuessesPerSeed;
        return
        [
            BenchmarkRow.AtMost("tissue/planted tissue not named first", missed, $"of {Seeds} seeds", 2),
            BenchmarkRow.Plain("tissue/another tissue shown too", withOthers, $"of {Seeds} seeds"),
            BenchmarkRow.AtMost("tissue/any tissue named after random answers", byChance, $"of {Guesses} draws", 0.05 * Guesses),
        ];
    }

    /// <summary>Lists the tissues that a report would show, from the rounded counts that hospitals send.</summary>
    /// <param name="read">Gets a reader's answer for a tile's true tissue.</param>
    private static List<TissueEffect> ListNamed(List<MosaicReview> reviews, Func<int, int> read)
    {
        var sent = reviews.ConvertAll(review =>
        {
            var answers = new TileAnswers(review.Key.Id, "script", [.. review.Truth.Select(truth => (int?)read(truth))]);
            return new SiteTiles(review.Key.Site, new TileReading(review.Key, [answers]).Count(review.MinimumCell)!);
        });
        return [.. TissueRanking.Rank(TissueKinds.Ready, sent).Where(effect => effect.IsShown)];
    }
}
