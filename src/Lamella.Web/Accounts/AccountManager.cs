using System.Text.RegularExpressions;

namespace Lamella.Web;

/// <summary>Adds and changes accounts and their tokens. Each change takes effect with the person's next request.</summary>
internal sealed partial class AccountManager(PeopleFile people, SignInLinks links, ConsoleKind kind, TimeProvider time,
    IEnumerable<ISessionListener> listeners)
{
    /// <summary>Maximum length of a name, validity of a token in days, and number of a person's tokens.</summary>
    public const int MaxNameLength = 80, MaxTokenDays = 90, MaxTokens = 20;

    /// <summary>Describes a new account without saving it.</summary>
    /// <exception cref="LamellaException">The account or name is invalid or in use, or there is no role.</exception>
    public Person Describe(string account, string name, ImmutableArray<string> roles)
    {
        account = account.ToLowerInvariant();
        if (!AccountName().IsMatch(account))
            throw Wrong($"Invalid account: '{account}'.", "Use up to 64 letters from a to z, digits and . _ @ -").InField("account");
        return people.List().FirstOrDefault(p =>
            p.Account == account || p.Name.Equals(name, StringComparison.OrdinalIgnoreCase)) is { } same
            ? throw Wrong($"{same.Name} already has the account {same.Account}.", "Choose another account and name.")
                .InField(same.Account == account ? "account" : "name")
            : new Person { Account = account, Name = RequireName(name), Roles = RequireRoles(roles) };
    }

    /// <summary>Adds an account, and returns its link.</summary>
    public Task<Uri> AddAsync(string account, string name, ImmutableArray<string> roles) => people.InTurnAsync(() =>
    {
        var person = Describe(account, name, roles);
        people.Save(person);
        return Task.FromResult(links.Create(person.Account));
    });

    /// <summary>Sets the roles of an account, and whether it is disabled.</summary>
    /// <param name="by">The account of the person who does it.</param>
    public Task<Person> UpdateAsync(string account, ImmutableArray<string> roles, bool isDisabled, string by) =>
        ChangeAsync(account, person =>
    {
        (person.Roles, person.IsDisabled) = (person.IsExternal ? person.Roles : RequireRoles(roles), isDisabled);
        if (account == by && (isDisabled || !person.Roles.Contains(kind.Manager)))
            throw Wrong("You would lock yourself out of this page.", $"Ask another {kind.Manager} to make this change.");
        if (isDisabled)
            (person.Stamp, person.Tokens) = (Secrets.Create(), []);
    });

    /// <summary>Removes the password, sessions and tokens of an account, and returns a new link for it.</summary>
    public async Task<Uri> ResetAsync(string account, string by)
    {
        await ChangeAsync(account, person => (person.PasswordHash, person.Stamp, person.Tokens) = person.IsExternal || account == by
            ? throw Wrong("This account cannot get a link here.", $"Ask another {kind.Manager}, or the identity provider's administrator.")
            : (default(string), Secrets.Create(), ImmutableArray<ApiToken>.Empty));
        return links.Create(account);
    }

    /// <summary>Ends all sessions of an account.</summary>
    public Task SignOutAsync(string account) => ChangeAsync(account, person => person.Stamp = Secrets.Create());

    /// <summary>Creates a token, and returns its secret.</summary>
    public async Task<string> CreateTokenAsync(string account, string name, int days)
    {
        var (secret, now) = (Secrets.Create(), time.GetUtcNow());
        if (days is < 1 or > MaxTokenDays)
            throw Wrong($"A token is valid for 1 to {MaxTokenDays} days.", "Choose a number in between.").InField("days");
        await ChangeAsync(account, person =>
        {
            person.Tokens = [.. person.Tokens.Where(t => t.Expires > now),
                new(RequireName(name), Secrets.HashOf(secret), now.AddDays(days))];
            if (person.Tokens.Length > MaxTokens)
                throw Wrong($"You have {MaxTokens} tokens.", "Delete one first.");
        });
        return secret;
    }

    /// <summary>Limits the tokens of the provider's people to some days from now, unless their stored limit is earlier.</summary>
    public void LimitProviderTokens(int days)
    {
        var limit = time.GetUtcNow().AddDays(days);
        foreach (var person in people.List().Where(p => p.IsExternal && (p.ConfirmedUntil is null || p.ConfirmedUntil > limit)))
            people.Save(person with { ConfirmedUntil = limit });
    }

    public Task DeleteTokenAsync(string account, string sha256) =>
        ChangeAsync(account, person => person.Tokens = person.Tokens.RemoveAll(token => token.Sha256 == sha256));

    /// <summary>Tells the listeners if a change has ended an account's sessions, or has altered its roles.</summary>
    public async Task AnnounceAsync(Person before, Person after)
    {
        if (before.Stamp == after.Stamp && before.Roles.SequenceEqual(after.Roles))
            return;
        foreach (var listener in listeners)
            await listener.OnEndedAsync(after.Account);
    }

    private static string RequireName(string name) => name.Length is > 0 and <= MaxNameLength && EventDescriber.Plain(name) == name ? name
        : throw Wrong("The name is invalid.", $"Use 1 to {MaxNameLength} characters in one line.").InField("name");

    private static LamellaException Wrong(string fault, string remedy) => new(ErrorCodes.UsageWrong, fault, remedy);

    [GeneratedRegex(@"\A[a-z0-9][a-z0-9._@-]{0,63}\z")]
    private static partial Regex AccountName();

    private ImmutableArray<string> RequireRoles(ImmutableArray<string> roles) =>
        kind.Everyone.Intersect(roles).ToImmutableArray() is { IsEmpty: false } known ? known
            : throw Wrong("A person needs a role.", "Tick at least one.");

    private Task<Person> ChangeAsync(string account, Action<Person> change) => people.InTurnAsync(async () =>
    {
        var person = people.Find(account) ?? throw Wrong($"There is no account '{account}'.", "Reload the page.");
        var before = person with { };
        change(person);
        people.Save(person);
        await AnnounceAsync(before, person);
        return person;
    });
}
