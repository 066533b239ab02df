using Microsoft.Extensions.Logging;

namespace Lamella.Site;

/// <summary>Carries out roll calls, in which hospitals confirm each other's signing keys without trusting the coordinator.</summary>
/// <param name="site">The site, running or not.</param>
internal sealed class SiteRollCalls(
    ISiteAccess site, SiteIdentity identity, SiteFolder folder, TimeProvider time, ILogger<SiteAdministration> log)
{
    /// <summary>Maximum length of a person's name, in characters.</summary>
    private const int MaxNameLength = 200;

    private readonly ConfirmedKeys confirmed = new(folder);

    /// <summary>Lists the members and their twelve words. If the request has the same words, confirms the members' keys first.</summary>
    /// <param name="account">The caller's account on this machine.</param>
    /// <exception cref="LamellaException">The words differ, or the ledger is invalid or lacks this site's own key.</exception>
    public Task<RollCall> CallAsync(RollCallRequest request, string account) => site.RunAsync(agent =>
    {
        var state = agent.StopReason is { } stopped ? throw stopped : agent.View;
        RequireOwnKey(state);
        if (request is not { Words: null, By: null })
            Confirm(state, request, account);
        var last = confirmed.Read();
        var members = RollCallWords.GetMembers(state)
            .Select(m => new RollCall.Member(m.Site, m.PublicKey, last?.GetStatus(m.Site, m.PublicKey) ?? KeyStatus.NotConfirmed));
        return new RollCall(state.Federation, identity.Site, [.. members], RollCallWords.Compute(state), last);
    });

    private static void RequireSameWords(FederationState state, string typed)
    {
        var words = RollCallWords.Split(typed);
        if (words.Length != RollCallWords.Count)
            throw new LamellaException(ErrorCodes.UsageWrong,
                $"Nothing was confirmed: a roll call has {RollCallWords.Count} words, and you entered {words.Length}.",
                new NextStep("Repeat the command, with all words in one pair of quotes.") { OnPage = "Type all of them." });
        if (string.Join(' ', words) != RollCallWords.Compute(state))
            throw new LamellaException(ErrorCodes.LedgerForked, "Nothing was confirmed: the words differ from this site's.",
                new NextStep("Ask the hospital to read them again. Never accept words from the coordinator. If they still differ, check "
                    + "that both sites are connected, and compare their lists of members", "site roll-call"));
    }

    /// <summary>Checks the entry that this hospital vouches for when it says that its words are the same.</summary>
    private void RequireOwnKey(FederationState state)
    {
        var own = state.Sites.GetValueOrDefault(identity.Site)
            ?? throw new LamellaException(ErrorCodes.NotAdmitted, $"{identity.Site} is missing from this site's copy of the ledger.",
                new NextStep("Start the site, and check that it is admitted and connected", "site health"));
        if (own.IsRemoved)
            throw new LamellaException(ErrorCodes.CallerRefused, $"{identity.Site} was revoked, so it is no longer a member.",
                new NextStep("Ask the coordinator's administrator for a new join code, then run", "site rejoin"));
        if (own.PublicKey != EcdsaP256.SignerOf(identity.Key).PublicKey)
            throw new LamellaException(ErrorCodes.SiteReplaced, $"The ledger lists {identity.Site} with another key than this site's own.",
                new NextStep("Tell the other hospitals to confirm nothing. If this site has just rejoined, wait until it is connected; "
                    + "otherwise call the coordinator's administrator. Check the connection", "site health"));
    }

    private void Confirm(FederationState state, RollCallRequest request, string account)
    {
        if (request.Words is null || string.IsNullOrWhiteSpace(request.By) || request.By.Length > MaxNameLength)
            throw new LamellaException(ErrorCodes.UsageWrong,
                $"A confirmation needs the twelve words, and your name in 1 to {MaxNameLength} characters.",
                new NextStep("Give both", "site roll-call", "FOLDER --confirm \"TWELVE WORDS\" --by NAME"));
        RequireSameWords(state, request.Words);
        var keys = RollCallWords.GetMembers(state).ToImmutableSortedDictionary(m => m.Site.Value, m => m.PublicKey, StringComparer.Ordinal);
        confirmed.Replace(new KeyConfirmation(request.By, account, time.GetUtcNow(), keys));
        log.KeysConfirmed(keys.Count, request.By, account);
    }
}
