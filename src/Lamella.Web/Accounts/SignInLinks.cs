namespace Lamella.Web;

/// <summary>Creates and finds the links with which people set up their accounts.</summary>
internal sealed class SignInLinks(PeopleFile people, WebAddress address, TimeProvider time)
{
    public const string Route = "/welcome";

    public const int Hours = 72;

    /// <summary>Creates the link of an account, or with null of a new manager; an earlier one becomes invalid.</summary>
    public Uri Create(string? account, bool isDemo = false)
    {
        var (secret, key) = (Secrets.Create(), RandomNumberGenerator.GetString("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567", 32));
        people.SaveLink(account,
            new SignInLink(Secrets.HashOf(secret), account, time.GetUtcNow().AddHours(Hours), key) { IsDemo = isDemo });
        return new Uri(address.Url, $"{Route}?link={secret}");
    }

    /// <summary>Gets a valid link with its account; that is null for a new manager.</summary>
    /// <exception cref="LamellaException">The link is unknown, used or expired.</exception>
    public (SignInLink Link, Person? Person) Require(string secret) =>
        people.Links.FirstOrDefault(link => link.Sha256 == Secrets.HashOf(secret)) is { } found && time.GetUtcNow() < found.Expires
        && (address.IsPrivate || !found.IsDemo)
            && (found.Account is null ? null : people.Find(found.Account)) is var person and not { IsDisabled: true }
            ? (found, person)
            : throw new LamellaException(ErrorCodes.SignInRefused, "This link was used already, or has expired.",
                "If you have set up your account, sign in. Otherwise ask for a new link.");
}
