namespace Lamella.Faults.Tests;

public class FaultRunsTests
{
    [Theory]
    [InlineData(1, 30)]
    [InlineData(31, 970, Explicit = true)]
    [Trait("Tier", "long")]
    public void Federations_survive_what_happens_to_them(int firstSeed, int count)
    {
        var reports = ParallelEnumerable.Range(firstSeed, count).Select(seed => FaultRuns.Run((ulong)seed)).ToList();
        var bad = reports.Where(r => r.Violations.Count > 0).OrderBy(r => r.Seed)
            .Select(r => $"seed {r.Seed}: {string.Join("; ", r.Violations)}");
        Assert.Empty(bad);
    }

    [Theory]
    [InlineData(1, 16)]
    [InlineData(17, 984, Explicit = true)]
    public void Masked_federations_survive_what_happens_to_them(int firstSeed, int count) => Assert.Empty(
        ParallelEnumerable.Range(firstSeed, count).Select(seed => FaultRuns.RunMasked((ulong)seed))
            .SelectMany(r => r.Violations.Select(violation => $"seed {r.Seed}: {violation}")).ToList());

    [Theory]
    [InlineData(133)]
    [InlineData(1716)]
    [InlineData(1779597144)]
    public void What_was_found_once_under_masks_is_not_found_again(ulong seed) =>
        Assert.Empty(FaultRuns.Run(MaskedScenarios.Draw(seed), null).Violations);

    [Theory]
    [InlineData(5441)]
    [InlineData(6867)]
    [InlineData(9401)]
    [InlineData(122519)]
    [InlineData(1257095849)]
    public void What_was_found_once_is_not_found_again(ulong seed) =>
        Assert.Empty(FaultRuns.Run(FaultScenario.Draw(seed), null).Violations);
}
