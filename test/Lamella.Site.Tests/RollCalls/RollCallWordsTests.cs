namespace Lamella.Site.Tests;

public sealed class RollCallWordsTests
{
    private static readonly SiteId Alder = new("alder"), Birch = new("birch"), Cedar = new("cedar");

    private readonly LedgerBuilder ledger = new("trial", Alder, Birch);

    private string Words => RollCallWords.Compute(ledger.State);

    /// <summary>Sites with different releases meet, so the words never change. These were computed with Python's hashlib.</summary>
    [Fact]
    public void The_words_are_the_pinned_ones() =>
        Assert.Equal("vipud mikip farig rasot bogok junil jugib bagal govuz bodur hozut zajol",
            RollCallWords.Compute(StateOf("trial", "ledger-key", ("alder", "key-a"), ("birch", "key-b"))));

    [Fact]
    public void The_order_of_joining_and_revoked_sites_change_nothing()
    {
        var other = new LedgerBuilder("trial", Cedar, Birch, Alder);
        other.Append(new SiteRemoved(Cedar, "left"));
        Assert.Equal(Words, RollCallWords.Compute(other.State));
    }

    [Theory]
    [InlineData("cedar")]
    [InlineData("birch")]
    public void An_invented_member_or_a_replaced_key_changes_the_words(string site)
    {
        var before = Words;
        ledger.Append(new SiteEnrolled(new SiteId(site), SimulatedSignatures.SignerOf("somebody").PublicKey));
        Assert.NotEqual(before, Words);
    }

    [Fact]
    public void Every_field_and_its_bounds_change_the_words() => Assert.Distinct(new[]
    {
        StateOf("ab", "c", ("de", "f"), ("g", "h")),
        StateOf("xy", "c", ("de", "f"), ("g", "h")),
        StateOf("ab", "x", ("de", "f"), ("g", "h")),
        StateOf("ab", "c", ("dx", "f"), ("g", "h")),
        StateOf("ab", "c", ("de", "h"), ("g", "f")),
        StateOf("a", "bc", ("de", "f"), ("g", "h")),
        StateOf("ab", "c", ("d", "ef"), ("g", "h")),
        StateOf("ab", "c", ("de", "fgh")),
    }.Select(RollCallWords.Compute));

    [Theory]
    [InlineData("lusab babad gutih")]
    [InlineData("  LUSAB,Babad, gutih.")]
    [InlineData("lusab-babad\r\n\t– gutih")]
    public void Case_and_separators_are_ignored(string typed) => Assert.Equal(["lusab", "babad", "gutih"], RollCallWords.Split(typed));

    private static FederationState StateOf(string federation, string ledgerKey, params (string Site, string Key)[] members) => new()
    {
        Federation = federation,
        CoordinatorKey = ledgerKey,
        Sites = members.ToImmutableSortedDictionary(m => new SiteId(m.Site), m => new SiteState(new SiteId(m.Site), m.Key)),
    };
}
