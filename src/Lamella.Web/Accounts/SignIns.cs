using Microsoft.AspNetCore.Identity;

namespace Lamella.Web;

/// <summary>Proves who a person is: by password and second factor, by a link, or by the word of an identity provider.</summary>
internal sealed class SignIns(UserManager<Person> users, PeopleFile people, SignInLinks links, AccountManager accounts, ConsoleKind kind)
{
    public const int MinPasswordLength = 12;

    /// <summary>Number of codes that are remembered: all that can be valid at one time.</summary>
    private const int RememberedCodes = 5;

    /// <exception cref="LamellaException">One of the three is wrong, or the account is locked or disabled; the error does not say
    /// which.</exception>
    public Task<Person> ByPasswordAsync(string account, string password, string code) => people.InTurnAsync(async () =>
    {
        if (await users.FindByNameAsync(account) is not { PasswordHash: not null, IsDisabled: false } person
            || await users.IsLockedOutAsync(person))
        {
            // Takes as long as a real check.
            _ = users.PasswordHasher.HashPassword(null!, password);
            throw Refused();
        }

        if (!await users.CheckPasswordAsync(person, password) || !await UseCodeAsync(person, code))
        {
            await users.AccessFailedAsync(person);
            throw Refused();
        }

        person.FailedCount = 0;
        people.Save(person);
        return person;

        static LamellaException Refused() => new(ErrorCodes.SignInRefused, "The account, password or code is wrong.",
            "A code works once: wait for the next. After five failed attempts, an account is locked for 15 minutes.");
    });

    /// <summary>Sets the password and the second factor of a link's account, and ends its sessions and tokens.</summary>
    /// <param name="first">Account and name, if the link creates the account.</param>
    /// <exception cref="LamellaException">The link or the code is invalid, or the password is too short.</exception>
    public Task<Person> ByLinkAsync(string secret, (string Account, string Name) first, string password, string code) =>
        people.InTurnAsync(async () =>
        {
            var (link, known) = links.Require(secret);
            if (link.IsDemo)
                return known!;
            var person = (known ?? accounts.Describe(first.Account, first.Name, [kind.Manager])) with
            {
                PasswordHash = null,
                AuthenticatorKey = link.AuthenticatorKey,
                FailedCount = 0,
                LockedUntil = null,
                Tokens = [],
            };
            if (!await UseCodeAsync(person, code))
                throw new LamellaException(ErrorCodes.SignInRefused, "The code is wrong.",
                    "Enter your password again, with the six digits that your app shows now. Check that your phone's clock is right.")
                    .InField("code");
            if (await users.AddPasswordAsync(person, password) is { Succeeded: false } weak)
                throw new LamellaException(ErrorCodes.UsageWrong, string.Join(' ', weak.Errors.Select(e => e.Description)),
                    "Choose another, for example four unrelated words.").InField("password");
            people.SaveLink(link.Account, null);
            return person;
        });

    /// <summary>Creates or updates the account of a person whom the provider has signed in.</summary>
    /// <param name="until">When the person's tokens need the next sign-in.</param>
    /// <exception cref="LamellaException">The person is disabled, or has no role; that ends their sessions and tokens.</exception>
    public Task<Person> ByProviderAsync(ProviderClaims claims, DateTimeOffset until) => people.InTurnAsync(async () =>
    {
        var known = people.Find(claims.Account);
        var person = known ?? new Person { Account = claims.Account, Name = claims.Name, Roles = [] };
        var before = person with { };
        (person.Name, person.Roles, person.ConfirmedUntil) = (claims.Name, claims.Roles, until);
        if (person.Roles.IsEmpty)
            (person.Stamp, person.Tokens) = (Secrets.Create(), []);
        if (known is not null || !person.Roles.IsEmpty)
            people.Save(person);
        await accounts.AnnounceAsync(before, person);
        return person is { IsDisabled: false, Roles.IsEmpty: false } ? person
            : throw new LamellaException(ErrorCodes.RoleMissing,
                $"Your account {(person.IsDisabled ? "is disabled" : "has no role")} in this console.",
                $"Ask the console's {kind.Manager}, who finds the reason under People.");
    });

    private async Task<bool> UseCodeAsync(Person person, string typed)
    {
        var code = typed.Replace(" ", "");
        if (!int.TryParse(code, out var number) || person.UsedCodes.Contains(number)
            || !await users.VerifyTwoFactorTokenAsync(person, TokenOptions.DefaultAuthenticatorProvider, code))
            return false;
        person.UsedCodes = [.. person.UsedCodes.Append(number).TakeLast(RememberedCodes)];
        return true;
    }
}
