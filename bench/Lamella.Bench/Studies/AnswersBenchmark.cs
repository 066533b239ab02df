namespace Lamella.Bench;

/// <summary>Compares drafts from noisy answers with drafts from tables, and counts the wrong decisions that the noise causes.</summary>
internal sealed class AnswersBenchmark : IBenchmark
{
    private const int Draws = 4000, Variables = 10;

    public string Name => "answers";

    public string Summary => "drafts from the answers to a question against drafts from tables";

    /// <summary>Replaces a draft by the one from its hospitals' answers. They keep their maps.</summary>
    public static void Redraft(DraftedStudy draft, DraftChoices choices, ulong seed)
    {
        var study = ProtocolReader.ReadOrThrow(draft.File);
        var question = StudyQuestion.Of(study) with { Dictionary = study.Dictionary };
        File.WriteAllText(draft.File, PastedDraft.FromAnswers(Answer(question, seed, site =>
        {
            var (map, data) = SiteMapLocator.Find(draft.File, study.Study, site, draft.Data);
            return PatientCounter.Count(
                new CountJob(question.Encode(), site, MapReader.WithFullPaths(MapReader.ReadOrThrow(map), data))).Counts;
        }), choices).Protocol);
    }

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        var heart = OrdinaryStudies.Select(["heart"])[0] with { PrepareAsync = raw => raw.RemoveSplitAsync("heart.csv") };
        return [.. CountErrors(), .. OrdinaryStudies.Select(["tcga-breast"]).Prepend(heart).Where(s => RealData.Find(s.Source) is not null)
            .SelectMany(series => CompareAsync(series, scratch).GetAwaiter().GetResult())];
    }

    private static QuestionState Answer(StudyQuestion question, ulong seed, Func<SiteId, QuestionCounts> count) =>
        new("", question, "", "", 0,
        [.. question.Sites.Select(site => new QuestionAnswered(site.Id, 1, Head.Empty, "", "", "",
            count(site.Id).AddNoise(new RandomStream(seed, site.Id, Purposes.AnswerNoise, 0))))]);

    private async Task<BenchmarkRow[]> CompareAsync(StudySeries series, string scratch)
    {
        var study = series.Studies[0];
        await using var runner = new SeriesRunner(series, Path.Combine(scratch, study.Name), isDeployed: false);
        async Task<double> MeasureAsync(OrdinaryStudy one) => await runner.RunAsync(one, CancellationToken.None) is var result
            && result.Check?.Headline is { } headline
                ? headline.Value : throw new InvalidOperationException(string.Join(' ', result.Reasons));
        var (answers, tables) = (await MeasureAsync(study with { Name = "answered", IsFromAnswers = true }), await MeasureAsync(study));
        return
        [
            BenchmarkRow.Plain($"{Name}/{study.Name}/from tables", tables, "auc"),
            BenchmarkRow.Plain($"{Name}/{study.Name}/from answers", answers, "auc"),
            BenchmarkRow.AtMost($"{Name}/{study.Name}/difference", Math.Abs(answers - tables), "auc", 0.01),
        ];
    }

    /// <summary>Counts how often the noise hides a missing variable, or invents one. The hospital has a partner of 200 patients.</summary>
    private IEnumerable<BenchmarkRow> CountErrors()
    {
        var example = QuestionFile.FindExample("response");
        var question = example with
        {
            Sites = example.Sites[..2],
            Dictionary = [.. Enumerable.Range(1, Variables).Select(i => example.Find("ki67") with { Name = $"v{i:00}" }),
                example.Find("response")],
            Include = null,
            Encoder = null,
        };
        var own = question.Sites[0].Id;
        static QuestionCounts Count(long all, long lacking) =>
            new([0], [all / 3, all - (all / 3)], [[lacking], .. Enumerable.Repeat<ImmutableArray<long>>([0], Variables - 1)]);
        double GetShare(QuestionCounts exact, Func<QuestionState, bool> holds) =>
            Enumerable.Range(1, Draws).Count(seed => holds(Answer(question, (ulong)seed, site => site == own ? exact : Count(200, 0))))
                / (double)Draws;
        bool IsNamed(QuestionState asked) => new Feasibility(asked).ListFindings(own).Any(finding => finding.Contains("v01"));
        yield return BenchmarkRow.AtMost($"{Name}/empty variable is not named", 1 - GetShare(Count(60, 60), IsNamed), "share", 0.01);
        yield return BenchmarkRow.Plain($"{Name}/full variable is named", GetShare(Count(60, 0), IsNamed), "share");
    }
}
