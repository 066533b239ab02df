namespace Lamella.Site.Tests;

/// <summary>What a dossier learns of a hospital's other studies and of its partners' keys.</summary>
public sealed class StudyHistoryTests : IDisposable
{
    private static readonly SiteId North = new("north"), Port = new("port"), River = new("river");

    private readonly TemporaryFolder home = new();
    private readonly LedgerBuilder ledger = new("test", North, Port, River);

    private SiteFolder Folder => new(home.FullName);

    public void Dispose() => home.Dispose();

    [Fact]
    public void Only_other_studies_for_which_the_site_has_trained_are_listed()
    {
        var trained = ledger.Propose(SampleStudy.Of("trained", [North, Port]), North, Port);
        ledger.CompleteRun(new RunId(trained, "fedavg", 1));
        ledger.Propose(SampleStudy.Of("waiting", [North, Port]), North);
        var asked = ledger.Propose(SampleStudy.Of("asked", [North, Port, River]));
        Assert.Equal<string>(["trained"], Read(asked, North).StudiesWithoutNoise);
        Assert.Empty(Read(asked, River).StudiesWithoutNoise);
        Assert.Empty(Read(trained, North).StudiesWithoutNoise);
        Assert.Equal((0, 1), (Read(asked, North).SpentEpsilon, Read(asked, North).EarlierAttempts));
    }

    [Fact]
    public void A_partner_is_confirmed_only_with_the_key_that_the_ledger_has()
    {
        var asked = ledger.Propose(SampleStudy.Of("asked", [North, Port, River]));
        Assert.Equal<string>(["port", "river"], Read(asked, North).UnconfirmedSites);
        var keys = ledger.State.Sites.ToImmutableSortedDictionary(site => site.Key.Value, site => site.Value.PublicKey);
        Confirm(keys.SetItem("river", keys["port"]));
        Assert.Equal<string>(["river"], Read(asked, North).UnconfirmedSites);
        Confirm(keys);
        Assert.Empty(Read(asked, North).UnconfirmedSites);
    }

    private void Confirm(ImmutableSortedDictionary<string, string> keys) =>
        new ConfirmedKeys(Folder).Replace(new KeyConfirmation("steward", "steward", DateTimeOffset.UnixEpoch, keys));

    private DossierHistory Read(string study, SiteId site) => StudyHistory.Read(ledger.State, ledger.State.Studies[study], site, Folder);
}
