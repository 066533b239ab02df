using System.Collections.Concurrent;

namespace Lamella.Site;

/// <summary>
/// Passes a signed-in person from the console to the viewer, by a ticket that works once and for a minute. The visit lasts until the
/// console ends it, or the site restarts.
/// </summary>
internal sealed class ViewerTickets(SiteFolder folder, TimeProvider time)
{
    /// <summary>Name of the file in the viewer's folder that has its address while it runs.</summary>
    public const string AddressName = "address";

    private static readonly TimeSpan Life = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<string, (ViewerVisit Visit, long Issued)> tickets = new(StringComparer.Ordinal);

    /// <summary>The account of each open visit, by its ticket.</summary>
    private readonly ConcurrentDictionary<string, string> visits = new(StringComparer.Ordinal);

    /// <summary>Gets the viewer's address with a new ticket.</summary>
    /// <exception cref="LamellaException">The viewer is not running.</exception>
    public Uri Issue(ViewerVisit visit)
    {
        var file = Path.Combine(new GuestSocket(GuestSocket.Viewer, folder.FullName).Folder, AddressName);
        if (!File.Exists(file) || !Uri.TryCreate(File.ReadAllText(file), UriKind.Absolute, out var address))
            throw new LamellaException(ErrorCodes.NotRunning, "The viewer is not running.",
                $"Ask the administrator to start it: ./lamella site viewer {ShellWord.Quote(folder.FullName)}");
        foreach (var expired in tickets.Where(ticket => time.GetElapsedTime(ticket.Value.Issued) > Life))
            tickets.TryRemove(expired);
        var ticket = RandomNumberGenerator.GetHexString(64, lowercase: true);
        tickets[ticket] = (visit, time.GetTimestamp());
        return new Uri(address, $"/enter?ticket={ticket}");
    }

    /// <exception cref="LamellaException">The ticket is unknown, used or expired.</exception>
    public ViewerVisit Redeem(string ticket)
    {
        lock (visits)
        {
            if (!tickets.TryRemove(ticket, out var found) || time.GetElapsedTime(found.Issued) > Life)
                throw new LamellaException(ErrorCodes.SignInRefused, "This link has expired.", "Open the page from the console again.");
            visits[ticket] = found.Visit.Account;
            return found.Visit;
        }
    }

    /// <summary>Gets whether the visit that a ticket began is still open.</summary>
    public bool IsOpen(string ticket) => visits.ContainsKey(ticket);

    /// <summary>Ends an account's visits, and voids its unused tickets.</summary>
    public void Close(string account)
    {
        lock (visits)
        {
            foreach (var unused in tickets.Where(ticket => ticket.Value.Visit.Account == account))
                tickets.TryRemove(unused);
            foreach (var visit in visits.Where(visit => visit.Value == account))
                visits.TryRemove(visit);
        }
    }
}

/// <summary>Describes who enters the viewer, and why.</summary>
/// <param name="Page">The path of the viewer's page to open.</param>
/// <param name="Console">The address of the console, to return to.</param>
internal sealed record ViewerVisit(string Name, string Account, string Page, Uri Console)
{
    /// <summary>The console's roles that the viewer knows. A pathologist sees tissue and results, and a steward sees rosters.</summary>
    public const string Pathologist = "pathologist", Steward = "steward";

    /// <summary>Gets those that the person has.</summary>
    public ImmutableArray<string> Roles { get; init; } = [Pathologist];
}
