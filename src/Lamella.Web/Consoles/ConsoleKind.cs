namespace Lamella.Web;

/// <summary>Describes the console of a coordinator or of a hospital.</summary>
/// <param name="Host">The verb of the program that it belongs to: <c>coordinator</c> or <c>site</c>.</param>
/// <param name="Title">Its name for people.</param>
/// <param name="Roles">The roles that people can have.</param>
/// <param name="Manager">The role that manages accounts.</param>
/// <param name="Auditors">The roles that may read who did what.</param>
/// <param name="Pages">Its own pages in the menu, with their routes.</param>
internal sealed record ConsoleKind(string Host, string Title, IReadOnlyList<ConsoleRole> Roles, string Manager,
    IReadOnlyList<string> Auditors,
    IReadOnlyList<(string Route, string Label)> Pages)
{
    /// <summary>Gets the names of all roles.</summary>
    public IReadOnlyList<string> Everyone { get; } = [.. Roles.Select(role => role.Name)];

    /// <summary>Gets the routes of the pages that do what verbs do. A verb of <see cref="Host"/> is written without it.</summary>
    public IReadOnlyList<(string Verb, string Route)> PagesOfVerbs { get; init; } = [];

    /// <summary>Gets the lines that show how a token is used; <c>ADDRESS</c> stands for the console's.</summary>
    public IReadOnlyList<string> TokenExamples { get; init; } = [];

    /// <summary>Gets the route of the API's OpenAPI document; null for none.</summary>
    public string? ApiDescription { get; init; }

    /// <summary>Gets what reads the acts that its host has recorded for other programs; null if it records none.</summary>
    internal Func<LocalClient, CancellationToken, Task<List<ActivityEntry>>>? ReadOtherActs { get; init; }

    /// <summary>Finds the label of the page that does what a <see cref="NextStep.Verb"/> does; null if this console has none.</summary>
    internal string? FindPage(string verb)
    {
        var route = PagesOfVerbs.FirstOrDefault(known => verb == known.Verb || verb == $"{Host} {known.Verb}").Route;
        return Pages.FirstOrDefault(page => page.Route == route).Label;
    }

    /// <summary>Puts the folder of this console's coordinator or site into commands. Those for another machine stay as they are.</summary>
    internal string FillFolder(string remedy, string folder) => CommandFolder.Fill(remedy, Host, Path.GetFullPath(folder));
}

/// <param name="Description">What a person with the role does.</param>
internal sealed record ConsoleRole(string Name, string Description);
