namespace Lamella.Bench;

/// <summary>Counts the false claims of the analyses, and the intervals that miss the truth, in made-up studies.</summary>
internal sealed class ClaimsBenchmark : IBenchmark
{
    private const int Studies = 1000;

    /// <summary>The share of false claims that "the slides add" which a valid analysis stays below.</summary>
    private const double MaxFalse = 0.035;

    public string Name => "claims";

    public string Summary => "how often useless slides seem to add, and how often the intervals of the analyses miss";

    public IReadOnlyList<BenchmarkRow> Run(string scratch) => [.. CountClaims(), .. CountMisses()];

    private static double GetShare<T>(List<T> studies, Func<T, bool> holds) => studies.Count(holds) / (double)studies.Count;

    private IEnumerable<BenchmarkRow> CountClaims()
    {
        MadeUpAnalyses usual = new(100), few = new(5);
        foreach (var (name, made) in new[] { ("5 features", few), ("100 features", usual), ("1000 features", new(1000)),
            ("network", new(20) { Hidden = 4 }), ("survival", usual with { IsSurvival = true }) })
        {
            var claims = TallyTrial.Repeat(Studies, seed => made.Claim(seed));
            yield return BenchmarkRow.AtMost($"{Name}/useless slides add/{name}", GetShare(claims, c => c.Adds), "share", MaxFalse);
            if (made.IsSurvival)
                yield return BenchmarkRow.AtMost($"{Name}/useless slides/log-rank", GetShare(claims, c => c.Differs), "share", 0.06);
        }

        foreach (var (name, made, overlap) in new[] { ("doubled variance", usual, 1), ("strata", few with { IsPooled = true }, 2),
            ("a score of the slides alone", few with { HasWholeScore = true }, 2) })
        {
            var share = GetShare(TallyTrial.Repeat(Studies, seed => made.Claim(seed, overlap)), c => c.Adds);
            yield return BenchmarkRow.Plain($"{Name}/useless slides add/without {name}", share, "share") with { Met = share > MaxFalse };
        }
    }

    private IEnumerable<BenchmarkRow> CountMisses()
    {
        foreach (var isSurvival in (bool[])[false, true])
        {
            var (name, found) = ($"{Name}/{(isSurvival ? "survival" : "binary")}/interval misses",
                TallyTrial.Repeat(Studies, new MadeUpAnalyses(20) { IsSurvival = isSurvival, Signal = 0.5 }.Cover));
            yield return BenchmarkRow.AtMost($"{name}/score", GetShare(found, c => !c.Score), "share", 0.06);
            yield return BenchmarkRow.AtMost($"{name}/clinical term", GetShare(found, c => !c.Clinical), "share", 0.08);
            yield return BenchmarkRow.AtMost($"{name}/{(isSurvival ? "survival" : "sensitivity")}", GetShare(found, c => !c.Share),
                "share", 0.06);
        }
    }
}
