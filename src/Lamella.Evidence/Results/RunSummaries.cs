namespace Lamella.Evidence;

/// <summary>Summarises the rounds of a model's runs: who took part, how each run ended, and how many bytes travelled.</summary>
internal static class RunSummaries
{
    public static StudyCourse Add(StudyCourse course, IReadOnlyList<FederatedRun> runs) => course with
    {
        Participation = [.. runs.SelectMany(CountParticipation)],
        Endings = [.. runs.Select(run => new RunConclusion(run.Strategy, run.Seed, StatusText.ToCode(run.Status), run.Detail))],
        Traffic = [.. runs.Where(run => run.Rounds.Count > 0).GroupBy(run => run.Strategy).Select(AverageTraffic)],
    };

    private static IEnumerable<SiteParticipation> CountParticipation(FederatedRun run)
    {
        foreach (var rounds in run.Rounds.SelectMany(round => round.Sites).GroupBy(part => part.Site))
        {
            var reasons = rounds.Select(part => part.Reason).Where(reason => reason.Length > 0).Distinct();
            yield return new SiteParticipation(run.Strategy, run.Seed, rounds.Key,
                Invited: rounds.Count(),
                Contributed: rounds.Count(part => part.Kind == ParticipationKind.Contributed),
                Late: rounds.Count(part => part.Kind == ParticipationKind.Late),
                Excluded: rounds.Count(part => part.Kind == ParticipationKind.Excluded),
                Reason: string.Join("; ", reasons));
        }
    }

    private static ArmTraffic AverageTraffic(IGrouping<string, FederatedRun> runs)
    {
        long Average(Func<Participation, long> bytes) => (long)runs.Average(run => run.Rounds.Sum(round => round.Sites.Sum(bytes)));

        return new ArmTraffic(runs.Key, Average(part => part.BytesIn), Average(part => part.BytesOut));
    }
}
