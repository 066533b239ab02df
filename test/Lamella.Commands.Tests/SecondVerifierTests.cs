namespace Lamella.Commands.Tests;

public sealed class SecondVerifierTests : FolderTests
{
    private readonly SignedLedger ledger = new();

    public override void Dispose()
    {
        ledger.Dispose();
        base.Dispose();
    }

    [Fact]
    [Trait("Tier", "long")]
    public void A_verifier_in_another_language_agrees_about_good_and_tampered_ledgers()
    {
        var (exit, says) = Verify(ledger.Entries);
        Assert.Equal((0, $"10 entries hold (ecdsa-p256), head 9 {ledger.Entries[^1].Hash}"), (exit, says));

        foreach (var (way, at, entries) in Tampering.Of(ledger).DistinctBy(t => (t.Way, t.At % 4)))
        {
            (exit, says) = Verify(entries);
            // The second verifier names the expected position; ours names the entry that is there.
            var place = entries.FindIndex(e => e.Index == at && !ReferenceEquals(e, ledger.Entries[(int)at]));
            if (place < 0)
                place = way == "a repeated entry" ? (int)at + 1 : (int)at - 1;
            Assert.True(exit == 1 && says.StartsWith($"entry {place}:", StringComparison.Ordinal), $"{way} at {at}: {says}");
        }
    }

    private (int Exit, string Says) Verify(List<LedgerEntry> entries)
    {
        LedgerText.Write(PathOf("ledger.txt"), entries);
        var script = Path.Combine(SharedData.RepositoryRoot, "test", "Lamella.EndToEnd.Tests", "SecondVerifier", "verify.mjs");
        var run = ProgramRun.Of("node", [script, PathOf("ledger.txt")]);
        return run.Exit == ProgramRun.NotFound ? throw new SkipTestException("needs node, to run the second verifier")
            : (run.Exit, run.Output.Trim());
    }
}
