namespace Lamella.EndToEnd.Tests;

/// <summary>
/// A curious coordinator keeps all that leaves the hospitals in the normal course of studies, and tries to rebuild their tables: 44 seeds,
/// a second study with other seeds on the same patients, and a consent that is withdrawn in between.
/// </summary>
[Trait("Tier", "long")]
public class RebuiltTablesTests
{
    private const int Seeds = 44, LaterSeeds = 11;

    private static readonly string[] Variables = ["a", "b", "c"];

    [Fact]
    public async Task All_that_leaves_rebuilds_no_value()
    {
        using var hospitals = new TableConsortium();
        using var studies = new TemporaryFolder();
        var text = File.ReadAllText(hospitals.StudyFile)
            .Replace("seeds: [1]", $"seeds: [{string.Join(", ", Enumerable.Range(1, Seeds))}]")
            .Replace("rounds: 3", "rounds: 1")
            .Replace("  - {kind: fedyogi, serverLearningRate: 0.05}\n", "")
            .Replace("reporting:", "baselines: {local: false, ensemble: false, pooled: false}\nreporting:");
        File.WriteAllText(studies.File("first.yaml"), text);
        File.WriteAllText(studies.File("second.yaml"), text.Replace("study: small", "study: later")
            .Replace($"seeds: [{string.Join(", ", Enumerable.Range(1, Seeds))}]",
                $"seeds: [{string.Join(", ", Enumerable.Range(Seeds + 1, LaterSeeds))}]"));
        await using var consortium = new DeployedConsortium(studies.File("first.yaml"), hospitals.Data) { Processes = [] };
        await consortium.BeginAsync();
        await consortium.FetchAsync();

        // Between two studies a patient withdraws consent.
        await DeployedConsortium.DoAsync("site", "cohort", "exclude", consortium.PlaceOf("north"), "all", "north007", "--by", "Dr North",
            "--reason", "consent withdrawn");
        await DeployedConsortium.DoAsync("study", "propose", studies.File("second.yaml"), "--at", consortium.Coordinator, "--purpose",
            "a test", "--by", "test");
        foreach (var site in DeployedConsortium.Sites)
            await consortium.ApproveAsync(site, "later");
        await DeployedConsortium.DoAsync("study", "watch", "later", "--at", consortium.Coordinator);

        var protocol = ProtocolReader.ReadOrThrow(studies.File("first.yaml"), []);
        await DeployedConsortium.DoAsync("study", "fetch", "later", "--at", consortium.Coordinator, "--out", consortium.PathOf("later"));
        using var ledger = LedgerSource.Open(consortium.PathOf("later", StudyDownload.Ledger));
        var events = ledger.Select(entry => EventEncoding.Decode(entry.Body.AsSpan()));
        var left = events.OfType<RoundAggregated>().Select(round => round.Aggregates).OfType<string>().ToList();
        Assert.Equal(Seeds + LaterSeeds, left.Count);

        // The masks leave only the total over all hospitals, and that is the same in every run.
        using var file = new FileBlobStore(CoordinatorFolder.Open(consortium.Coordinator).Blobs).OpenRead(Assert.Single(left.Distinct()));
        var total = ColumnSums.Read(file, protocol, "The total");
        Assert.All(DeployedConsortium.Sites,
            site => Assert.Equal(0, Rebuilt(studies.File("first.yaml"), hospitals.Data, site, (_, _) => total)));
    }

    /// <summary>What sites did before: sums of each seed's training set, and sets that everybody can draw.</summary>
    [Fact]
    public void Sums_of_each_seed_over_public_splits_rebuild_all_of_it()
    {
        using var hospitals = new TableConsortium();
        foreach (var (site, patients) in new[] { ("north", 40), ("south", 30), ("west", 24) })
            Assert.Equal(patients * Variables.Length,
                Rebuilt(hospitals.StudyFile, hospitals.Data, site, (_, training) => SumsOf(training)));
    }

    /// <summary>
    /// Values that come out exactly, as the table has them, when each seed's public split is taken for the set that was summed.
    /// </summary>
    private static int Rebuilt(string study, string data, string site, Func<int, IReadOnlyList<CohortPatient>, ColumnSums> told)
    {
        var protocol = ProtocolReader.ReadOrThrow(study, []);
        var folder = Path.Combine(data, site);
        var map = MapReader.ReadOrThrow(Path.Combine(folder, "map.yaml"));
        var equations = new List<(HashSet<string> In, ColumnSums Sums)>();
        CohortPatient[] all = [];
        for (var seed = 1; seed <= Seeds; seed++)
        {
            var cohort = CohortReader.Read(protocol, new SiteId(site), map, folder, (ulong)seed);
            all = [.. cohort.Train.Concat(cohort.Test).OrderBy(p => p.Id)];
            equations.Add(([.. cohort.Train.Select(p => p.Id)], told(seed, cohort.Train)));
        }

        return Enumerable.Range(0, Variables.Length).Sum(v =>
        {
            var found = TableFromSums.Solve([.. equations.Select(
                e => new TableFromSums.Equation([.. all.Select(p => e.In.Contains(p.Id))], e.Sums.Sum[v], e.Sums.SumOfSquares[v]))]);
            return all.Index().Count(p => Math.Abs(found[p.Index] - p.Item.Values[v]) < .00005);
        });
    }

    private static ColumnSums SumsOf(IReadOnlyList<CohortPatient> patients) => new(
        [.. Variables.Select(_ => (long)patients.Count)],
        [.. Variables.Select((_, v) => patients.Sum(p => p.Values[v]))],
        [.. Variables.Select((_, v) => patients.Sum(p => p.Values[v] * p.Values[v]))]);
}
