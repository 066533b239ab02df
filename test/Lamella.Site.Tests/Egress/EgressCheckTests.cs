using static Lamella.Site.Tests.EgressStudy;

namespace Lamella.Site.Tests;

/// <summary>The log held against the ledger: each way in which the two can tell different stories.</summary>
public class EgressCheckTests
{
    private readonly LedgerBuilder ledger = new("test", Me, Other);
    private readonly List<EgressRecord> log;

    public EgressCheckTests()
    {
        ledger.Propose(Protocol, Me, Other);
        ledger.CompleteRun(Run);
        log = [Line("hello", "", 20), .. ledger.Entries.Where(e => e.Signer == Signer.Of(Me)).SelectMany(Honest)];
    }

    [Fact]
    public void A_log_that_was_kept_agrees_and_is_counted()
    {
        var verdict = Check();
        Assert.Empty(verdict.Mismatches);
        Assert.Empty(verdict.Notes);

        // Beside its updates, the site has signed an approval and a mask key.
        var updates = 2 + Protocol.Plan[Run.Strategy].Tally!.Rounds;
        Assert.Equal((updates + 2, updates * 400_000), (verdict.Statements, verdict.UpdateBytes));
        Assert.Equal([("hello", 1L), ("statement", updates + 2), ("update", updates)], verdict.Kinds.Select(k => (k.Kind, k.Count)));
    }

    [Fact]
    public void A_cut_line_that_was_gone_on_with_agrees()
    {
        var update = log.FindIndex(l => l.Kind == "update");
        log.Insert(update + 1, log[update] with { Offset = 100_000, Bytes = 300_000 });
        Assert.Empty(Check().Mismatches);
    }

    [Theory]
    [InlineData("statement", "a statement of north")]
    [InlineData("update", "an update of 400000 bytes")]
    public void What_the_ledger_has_and_the_log_lacks_is_found(string kind, string mismatch)
    {
        log.RemoveAt(log.FindIndex(l => l.Kind == kind));
        Assert.Contains(mismatch, Assert.Single(Check().Mismatches));
    }

    [Fact]
    public void Statements_of_another_machine_under_this_name_are_told_apart_from_those_that_the_log_lacks()
    {
        var stranger = SimulatedSignatures.SignerOf("stranger").PublicKey;
        HashSet<string> own = [SimulatedSignatures.SignerOf(Me.Value).PublicKey];
        log.RemoveAt(log.FindIndex(l => l.Kind == "statement"));
        Assert.Single(EgressAudit.Run(log, ledger.Entries, Me, [], own).Mismatches);

        // The same ledger with another key under this site's name.
        own = [stranger];
        var verdict = EgressAudit.Run(log, ledger.Entries, Me, [], own);
        Assert.Empty(verdict.Mismatches);
        Assert.Contains("another machine", Assert.Single(verdict.Notes));
    }

    [Theory]
    [InlineData(399_999)]
    [InlineData(400_001)]
    public void An_update_of_another_length_is_found(long bytes)
    {
        var update = log.FindIndex(l => l.Kind == "update");
        log[update] = log[update] with { Bytes = bytes };
        Assert.Contains($"has 400000 bytes in the ledger and {bytes} in the log", Assert.Single(Check().Mismatches));
    }

    [Fact]
    public void An_update_whose_beginning_never_left_by_the_log_is_found()
    {
        var update = log.FindIndex(l => l.Kind == "update");
        log[update] = log[update] with { Offset = 1, Bytes = 399_999 };
        Assert.Contains("from byte 1 ", Assert.Single(Check().Mismatches));
    }

    [Fact]
    public void An_update_that_left_and_that_the_ledger_does_not_name_is_found_unless_it_is_announced()
    {
        log.Add(Line("update", "elsewhere", 777) with { Sha256 = Blob });
        Assert.Contains("777 bytes", Assert.Single(Check().Mismatches));

        var announced = SignedStatement.Sign(
            new UpdateSubmitted(Me, 9, ledger.State.Head, Run, 3, LedgerBuilder.CreateBlobName("base"), Blob, 777, 10, 0, 1, null,
                null, 0, 1),
            SimulatedSignatures.SignerOf(Me.Value));
        var verdict = Check(announced);
        Assert.Empty(verdict.Mismatches);
        Assert.Single(verdict.Notes);
    }

    [Fact]
    public void Only_the_very_update_that_was_withdrawn_is_said_to_have_arrived()
    {
        var update = log.Find(line => line.Kind == "update")!;

        // An earlier attempt's update of the same round has the same subject.
        log.Add(Line(EgressRecord.BlockedPrefix + "update", $"{update.About}: withdrawn before it left", 0));
        log.Add(Line(EgressRecord.Note, $"{update.About}: withdrawn too late", 0) with { Sha256 = Blob });
        Assert.Empty(Check().Notes);

        log.Add(Line(EgressRecord.Note, $"{update.About}: withdrawn too late", 0) with { Sha256 = update.Sha256 });
        Assert.Contains("the coordinator has received it", Assert.Single(Check().Notes));
    }

    [Fact]
    public void A_statement_that_left_and_was_not_taken_in_is_noted()
    {
        log.Add(Line("statement", "HeadSeen 9", 300) with { Sha256 = Blob });
        var verdict = Check();
        Assert.Empty(verdict.Mismatches);
        Assert.Contains("HeadSeen 9", Assert.Single(verdict.Notes));
    }

    [Fact]
    public void A_kind_that_is_not_declared_is_found_and_a_refusal_is_none()
    {
        log.Add(Line(EgressRecord.BlockedPrefix + "update", "it may not leave", 0));
        Assert.Empty(Check().Mismatches);
        log.Add(Line("attachment", "", 1_000_000));
        log.Add(Line(EgressRecord.BlockedPrefix + "attachment", "", 0));
        Assert.Equal(2, Check().Mismatches.Count(m => m.Contains("attachment")));
    }

    private static EgressRecord Line(string kind, string about, long bytes) => new(0, 0, kind, about, 1, bytes, 0, "", "", "");

    private static IEnumerable<EgressRecord> Honest(LedgerEntry entry)
    {
        if (EventEncoding.Decode(entry.Body.AsSpan()) is UpdateSubmitted update)
            yield return Line("update", $"round {update.Round}", update.Bytes) with { Sha256 = update.Update };
        yield return Line("statement", "a statement", 300) with { Sha256 = Convert.ToHexStringLower(SHA256.HashData(entry.Body.AsSpan())) };
    }

    private EgressAuditResult Check(params IReadOnlyList<SignedStatement> unsent) => EgressAudit.Run(log, ledger.Entries, Me, unsent);
}
