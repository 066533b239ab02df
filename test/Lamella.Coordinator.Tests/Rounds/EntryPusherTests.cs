namespace Lamella.Coordinator.Tests;

public sealed class EntryPusherTests
{
    [Fact]
    public void A_site_gets_every_entry_once_and_no_message_that_is_only_about_other_sites()
    {
        var site = new SiteId("b");
        using var federation = new ScriptedFederation { Rounds = 2, AtStart = c => c.OnSiteConnected(site, Head.Empty) };
        federation.Go();

        Assert.Equal(federation.Entries().Select(e => e.Hash), federation.Sent.SelectMany(m => m.Entries).Select(e => e.Hash));
        Assert.All(federation.Sent, message => Assert.Contains(message.Entries, entry => EventEncoding.Decode(entry.Body.AsSpan()) switch
        {
            UpdateSubmitted update => update.Site == site,
            UpdateAccepted accepted => accepted.Site == site,
            _ => true,
        }));
    }
}
