namespace Lamella.Faults.Tests;

public class FaultRunsTests
{
    [Theory]
    [InlineData(1, 12)]
    [InlineData(13, 988, Explicit = true)]
    public void Federations_survive_what_happens_to_them(int firstSeed, int count)
    {
        var reports = ParallelEnumerable.Range(firstSeed, count).Select(seed => FaultRuns.Run((ulong)seed)).ToList();
        var bad = reports.Where(r => r.Violations.Count > 0).OrderBy(r => r.Seed)
            .Select(r => $"seed {r.Seed}: {string.Join("; ", r.Violations)}");
        Assert.Empty(bad);
    }
}
