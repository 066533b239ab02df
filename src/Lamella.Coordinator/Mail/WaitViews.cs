namespace Lamella.Coordinator;

/// <summary>Describes all waits with their contacts, for the consortium's console.</summary>
internal sealed class WaitViews(CoordinatorHost host, SiteConnections connections, ContactBook book, SentLetters sent, TimeProvider time)
{
    public List<WaitView> List()
    {
        var state = host.State;
        var contacts = book.Read();
        var lost = state.Sites.Keys.Except(connections.Connected).ToList();
        return new StudyWaits(state, time.GetUtcNow().ToUnixTimeMilliseconds()) { Lost = lost }.ListAll().ConvertAll(wait =>
        {
            var addresses = contacts.List(wait);
            var told = addresses.Max(address => sent.Find(Letter.Of(wait, address, state.Federation)));
            return new WaitView(wait, addresses, told, LetterText.Of(wait, state.Federation));
        });
    }
}

/// <param name="Told">When the mail server took the message; null if it has not.</param>
/// <param name="Message">The message, for a person to send.</param>
internal sealed record WaitView(StudyWait Wait, ImmutableArray<string> Contacts, DateTimeOffset? Told, LetterText Message);
