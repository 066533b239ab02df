namespace Lamella.Fuzz;

/// <summary>Exported ledgers. Events are applied without their signatures, since a coordinator can sign anything.</summary>
internal sealed class LedgerTarget : IParser
{
    public IEnumerable<byte[]> CreateExamples(ScratchFile scratch)
    {
        var site = new SiteId("alder");
        var ledger = new LedgerBuilder("example", site);
        var opened = scratch.Capture(path => LedgerText.Write(path, ledger.Entries));
        ledger.CompleteRun(new RunId(ledger.Propose(SampleStudy.Of("example", [site], rounds: 1), site), "fedavg", 1));
        return [opened, scratch.Capture(path => LedgerText.Write(path, ledger.Entries))];
    }

    public void Parse(byte[] file, ScratchFile scratch) =>
        _ = LedgerText.Read(scratch.Write(file)).Aggregate(FederationState.Empty, (state, entry) => state.Apply(entry));
}
