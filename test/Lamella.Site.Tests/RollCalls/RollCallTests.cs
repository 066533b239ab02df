namespace Lamella.Site.Tests;

/// <summary>The verb <c>site roll-call</c>, with a real coordinator and real sites.</summary>
public sealed class RollCallTests : IAsyncDisposable
{
    private const string Steward = "Dr Alder";

    private static readonly SiteId Alder = new("alder"), Birch = new("birch"), Cedar = new("cedar");

    private readonly RollCallFederation federation = new();

    private ConfirmedKeys Confirmed => field ??= new ConfirmedKeys(federation.FolderOf("alder"));

    public ValueTask DisposeAsync() => federation.DisposeAsync();

    [Fact]
    public async Task Another_hospitals_words_confirm_all_keys_at_once_and_after_a_restart()
    {
        await federation.StartAsync("alder", "birch");
        var words = await federation.GetWordsAsync("birch");
        Assert.Equal(words, await federation.GetWordsAsync("alder"));
        var before = await federation.CallAsync("alder");
        Assert.StartsWith("Members of trial:\n  alder  not confirmed (this site)\n  birch  not confirmed\n", before);
        Assert.Contains(words, before.Replace("\n  ", " "));
        Assert.Contains("--confirm \"TWELVE WORDS\" --by NAME", before);
        Assert.False(Confirmed.IsConfirmed(Birch, KeyOf(Birch)));

        var after = await ConfirmAsync(words.ToUpperInvariant().Replace(" ", ", "));
        Assert.Contains($"  birch  confirmed\nLast confirmed by {Steward} (account ", after);
        Assert.Contains("All members are confirmed.", after);
        Assert.True(Confirmed.IsConfirmed(Birch, KeyOf(Birch)));
        Assert.False(Confirmed.IsConfirmed(Birch, KeyOf(Alder)));
        Assert.False(new ConfirmedKeys(federation.FolderOf("birch")).IsConfirmed(Alder, KeyOf(Alder)));

        await federation.StopSiteAsync("alder");
        Assert.Equal(after, await federation.CallAsync("alder"));
        await federation.StartSiteAsync("alder");
        Assert.Equal(after, await federation.CallAsync("alder"));
    }

    [Fact]
    public async Task Wrong_or_incomplete_confirmations_store_nothing()
    {
        await federation.StartAsync("alder");
        var words = await federation.GetWordsAsync("alder");
        var wrong = await Assert.ThrowsCodeAsync(ErrorCodes.LedgerForked, () => ConfirmAsync(words[..^1] + "x"), "the words differ");
        Assert.Contains("Never accept words from the coordinator.", wrong.Remedy);
        await Assert.ThrowsCodeAsync(ErrorCodes.UsageWrong, () => ConfirmAsync(words[..^6]), "you entered 11");
        await Assert.ThrowsCodeAsync(ErrorCodes.UsageWrong, () => ConfirmAsync(" "), "you entered 0");
        await Assert.ThrowsCodeAsync(ErrorCodes.UsageWrong, () => federation.CallAsync("alder", "--confirm", words), "your name");
        await Assert.ThrowsCodeAsync(ErrorCodes.UsageWrong, () => federation.CallAsync("alder", "--by", Steward), "twelve words");
        Assert.False(File.Exists(federation.FolderOf("alder").RollCall));
    }

    [Fact]
    public async Task New_and_changed_keys_wait_for_the_next_roll_call()
    {
        await federation.StartAsync("alder", "birch");
        var (words, firstKey) = (await federation.GetWordsAsync("birch"), KeyOf(Birch));
        await ConfirmAsync(words);
        await federation.StopSiteAsync("birch");
        await federation.JoinAsync("birch", "other-machine");
        await federation.JoinAsync("cedar");
        await federation.WaitForCopiesAsync();

        await Assert.ThrowsCodeAsync(ErrorCodes.LedgerForked, () => ConfirmAsync(words));
        Assert.Contains("  alder  confirmed (this site)\n  birch  key changed since confirmation\n  cedar  not confirmed\n",
            await federation.CallAsync("alder"));
        var members = JsonElement.Parse(await federation.CallAsync("alder", "--json")).GetProperty("members").EnumerateArray();
        Assert.Equal(["confirmed", "keyChanged", "notConfirmed"], members.Select(m => m.GetProperty("status").GetString()));
        Assert.False(Confirmed.IsConfirmed(Birch, KeyOf(Birch)));

        await federation.Coordinator.RevokeAsync(Cedar, "left");
        await federation.WaitForCopiesAsync();
        Assert.DoesNotContain("cedar ", await ConfirmAsync(await federation.GetWordsAsync("alder")));
        Assert.True(Confirmed.IsConfirmed(Birch, KeyOf(Birch)));
        Assert.False(Confirmed.IsConfirmed(Birch, firstKey));
        Assert.False(Confirmed.IsConfirmed(Cedar, KeyOf(Cedar)));
    }

    [Fact]
    public async Task A_site_prints_no_words_unless_its_copy_lists_it_with_its_own_key()
    {
        await federation.StartAsync("alder");
        await federation.StopSiteAsync("alder");
        await federation.JoinAsync("alder", "other-machine");
        await Assert.ThrowsCodeAsync(ErrorCodes.NotAdmitted, () => federation.CallAsync("other-machine"), "alder is missing");

        using (var source = new SqliteEventStore(federation.FolderOf("alder").Ledger))
        using (var copy = new SqliteEventStore(federation.FolderOf("other-machine").Ledger))
            copy.Append([.. source.Read(0)]);
        await Assert.ThrowsCodeAsync(ErrorCodes.SiteReplaced, () => federation.CallAsync("other-machine"), "another key");
    }

    [Theory]
    [InlineData("{")]
    [InlineData("{}")]
    [InlineData("""{"by": "a", "account": "b", "at": "2026-01-01T00:00:00Z", "keys": null}""")]
    public void A_damaged_file_is_reported(string content)
    {
        File.WriteAllText(federation.FolderOf("alder").RollCall, content);
        Assert.ThrowsCode(ErrorCodes.UsageWrong, () => Confirmed.IsConfirmed(Birch, "key"), "is damaged");
    }

    private string KeyOf(SiteId site) => federation.Coordinator.State.Sites[site].PublicKey;

    private Task<string> ConfirmAsync(string words) => federation.CallAsync("alder", "--confirm", words, "--by", Steward);
}
