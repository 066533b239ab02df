namespace Lamella.Site.Tests;

/// <summary>A site verifies the chain past a study of a later version, unless the study names it.</summary>
public sealed class SkippedStudyTests : FolderTests
{
    private static readonly SiteId Me = new("north"), Other = new("south");
    private static readonly ISigner Coordinator = SimulatedSignatures.SignerOf("coordinator");
    private readonly List<LedgerEntry> entries = [.. new LedgerBuilder("test", Me, Other).Entries];

    [Fact]
    public void A_later_study_of_other_sites_is_skipped_and_the_next_study_is_read()
    {
        var later = ProposeLater(Other);
        Add(new RunQueued(new RunId(later, "fedavg", 1), "test"));
        Add($$"""{"event":"of-later","run":"{{later}}/fedavg/1"}""");
        Say(Other, 1, later);
        var own = SampleStudy.Of("own", [Me, Other]);
        var study = Propose(TextOf(own));
        Add(new StudyRefused(Other, 2, entries[^1].ToHead(), study, "test", ""));

        using var store = new SqliteEventStore(PathOf("copy.db"));
        var copy = CopyOn(store);
        copy.Accept(entries);
        copy.Commit();

        var reopened = CopyOn(store).State;
        Assert.Equal((entries[^1].ToHead(), later), (reopened.Head, Assert.Single(reopened.SkippedStudies)));
        Assert.IsType<StudyRefused>(Assert.Single(reopened.Studies).Value.Answers[Other]);
        Assert.Equal([study], new StudyTraces(entries, Me).Of(study, _ => false));
        Assert.Empty(EgressAudit.Run([], entries, Me, [], new HashSet<string>()).Mismatches);
    }

    [Fact]
    public void A_known_study_of_other_sites_is_skipped_from_its_first_unknown_event()
    {
        var study = Propose(TextOf(SampleStudy.Of("theirs", [Other])));
        Add(new RunQueued(new RunId(study, "fedavg", 1), "test"));
        Say(Other, 1, study);

        var state = Accept();

        Assert.Equal([study], state.SkippedStudies);
        Assert.Empty(state.OpenRuns);
    }

    [Fact]
    public void A_later_study_that_names_the_site_stops_it_without_blaming_the_coordinator()
    {
        ProposeLater(Me, Other);

        Assert.Contains("newer version", Assert.ThrowsCode(ErrorCodes.LedgerUnreadable, () => Accept()).Remedy);
        Assert.Equal(ErrorCodes.LedgerUnreadable, LedgerAudit.Run(entries).Flaw!.Code);
    }

    [Fact]
    public void An_unknown_event_in_the_sites_own_study_stops_it()
    {
        Say(Other, 1, Propose(TextOf(SampleStudy.Of("own", [Me, Other]))));

        Assert.ThrowsCode(ErrorCodes.LedgerUnreadable, () => Accept());
    }

    [Theory]
    [InlineData("number", ErrorCodes.LedgerBroken)]
    [InlineData("signature", ErrorCodes.LedgerBroken)]
    [InlineData("head", ErrorCodes.LedgerForked)]
    [InlineData("own name", ErrorCodes.LedgerUnreadable)]
    public void Statements_in_a_skipped_study_are_still_verified(string wrong, string code)
    {
        var later = ProposeLater(Other);
        Say(wrong == "own name" ? Me : Other, wrong == "number" ? 2 : 1, later, wrong == "head" ? LedgerHash.Zero : null);
        if (wrong == "signature")
            entries[^1] = entries[^1] with { Signature = entries[0].Signature };

        Assert.Equal(code, Assert.ThrowsAny<LamellaException>(() => Accept()).Code);
    }

    private static string TextOf(StudyProtocol protocol) => Encoding.UTF8.GetString(ProtocolEncoding.Encode(protocol));

    private static LedgerCopy CopyOn(IEventStore store) =>
        new(store, LedgerOwner.Of(SimulatedSignatures.Scheme, Coordinator), Me, SimulatedSignatures.SignerOf(Me.Value).PublicKey);

    private FederationState Accept()
    {
        using var store = new SqliteEventStore(PathOf("copy.db"));
        var copy = CopyOn(store);
        copy.Accept(entries);
        return copy.State;
    }

    private string ProposeLater(params SiteId[] sites) => Propose(TextOf(SampleStudy.Of("later", sites))[..^1] + ",\"yield\":1}");

    private string Propose(string protocol)
    {
        var study = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(protocol)));
        Add(new StudyProposed(study, protocol, "research", SiteMetrics.AskedBy(EgressStudy.Protocol), "test"));
        return study;
    }

    /// <summary>Adds a statement of a later version.</summary>
    private void Say(SiteId site, long number, string study, string? seen = null) => Add(
        $$"""{"event":"said-later","number":{{number}},"seen":{"hash":"{{seen ?? entries[^1].Hash}}","index":{{entries[^1].Index}}"""
            + $"}},\"site\":\"{site}\",\"study\":\"{study}\"}}",
        site);

    private void Add(LedgerEvent e) => Add(Encoding.UTF8.GetString(EventEncoding.Encode(e).AsSpan()), (e as SiteStatement)?.Site);

    private void Add(string text, SiteId? site = null)
    {
        var (body, signer) = (Encoding.UTF8.GetBytes(text), site is { } id ? Signer.Of(id) : Signer.Coordinator);
        ImmutableArray<byte>? signature = site is null ? null
            : [.. SimulatedSignatures.SignerOf(site.Value.Value).Sign(Convert.FromHexString(LedgerHash.OfContent(signer, body)))];
        entries.Add(LedgerBuilder.Entry(entries[^1].ToHead(), entries[^1].Time, signer, [.. body], Coordinator, signature));
    }
}
