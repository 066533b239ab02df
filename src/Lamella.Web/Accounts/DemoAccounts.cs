namespace Lamella.Web;

/// <summary>Creates accounts without a password for a console that only this machine reaches, before it starts.</summary>
internal static class DemoAccounts
{
    /// <summary>Creates or replaces an account, and returns a link that signs in as its person.</summary>
    public static Uri Create(ConsoleOptions console, string account, string name, params ImmutableArray<string> roles)
    {
        DurableFile.CreateFolder(console.State);
        using var people = new PeopleFile(console);
        people.Save(new Person { Account = account, Name = name, Roles = roles });
        return new SignInLinks(people, console.Address, TimeProvider.System).Create(account, isDemo: true);
    }
}
