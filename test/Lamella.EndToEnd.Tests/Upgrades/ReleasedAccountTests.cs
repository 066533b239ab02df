using Microsoft.AspNetCore.Builder;

namespace Lamella.EndToEnd.Tests;

/// <summary>People sign in to the accounts that a release has stored, with their roles and the log of their acts.</summary>
public sealed class ReleasedAccountTests
{
    /// <summary>The password and second factor that <c>record-consoles.sh</c> gives every account.</summary>
    private const string Password = "lamella test password", AuthenticatorKey = "LAMELLATESTKEYLAMELLATESTKEYABCD";

    [Theory]
    [MemberData(nameof(ReleaseFolders.WithConsoles), MemberType = typeof(ReleaseFolders))]
    public Task The_console_of_the_consortium_keeps_its_people(string release) =>
        CheckAsync(release, "hub", CoordinatorConsole.Kind, CoordinatorConsole.Build, ("operator", "researcher"));

    [Theory]
    [MemberData(nameof(ReleaseFolders.WithConsoles), MemberType = typeof(ReleaseFolders))]
    public Task The_console_of_a_hospital_keeps_its_people(string release) =>
        CheckAsync(release, "north", SiteConsole.Kind, SiteConsole.Build, ("administrator", "steward"));

    [Theory]
    [InlineData("masked")]
    [InlineData("")]
    public async Task The_pages_of_both_consoles_show_retired_studies(string place)
    {
        using var folders = new ReleaseFolders("e4f5d29d");
        await using var federation = folders.Install(place);
        var studies = federation.ReadLedger().Studies.Values.ToList();
        await federation.StartAsync();

        await ReadPagesAsync("hub", CoordinatorConsole.Kind, CoordinatorConsole.Build);
        await ReadPagesAsync("north", SiteConsole.Kind, SiteConsole.Build);

        async Task ReadPagesAsync(string host, ConsoleKind kind, Func<WebApplicationBuilder, WebApplication> build)
        {
            var options = new ConsoleOptions(federation.PathOf(host), WebAddress.Parse($"127.0.0.1:{Ports.FindFree()}"));
            Directory.CreateDirectory(federation.PathOf(host, "console"));
            Directory.Move(folders.PathOf("drafted", host, "console", "state"), federation.PathOf(host, "console", "state"));
            await using var console = build(ConsoleProgram.CreateBuilder(kind, options));
            await console.StartConsoleAsync(CancellationToken.None);
            using var ben = new ConsoleVisitor(options.Address.Url);
            await SignInAsync(ben, "ben", Password);

            var home = await ben.ReadAsync("/");
            foreach (var study in studies)
            {
                Assert.Contains(study.Protocol.Title, home);
                Assert.Contains("This study has a retired recipe", await ben.ReadAsync($"/studies/{Readable.Hash(study.Study)}"));
            }

            await console.StopLocalAsync();
        }
    }

    private static async Task CheckAsync(string release, string host, ConsoleKind kind, Func<WebApplicationBuilder, WebApplication> build,
        (string Ada, string Ben) roles)
    {
        using var folders = new ReleaseFolders(release);
        var place = File.Exists(folders.PathOf("masked", host, "console", "state", "people.json")) ? "masked" : "drafted";
        var options = new ConsoleOptions(folders.PathOf(place, host), WebAddress.Parse($"127.0.0.1:{Ports.FindFree()}"));
        await using var console = build(ConsoleProgram.CreateBuilder(kind, options));
        await console.StartConsoleAsync(CancellationToken.None);
        using ConsoleVisitor ada = new(options.Address.Url), ben = new(options.Address.Url);

        Assert.Equal(400, await SignInAsync(ada, "ada", "another password"));
        Assert.Equal(200, await SignInAsync(ada, "ada", Password));
        await SignInAsync(ben, "ben", Password);

        var people = await ada.ReadAsync("/people");
        Assert.Contains($"ada · {roles.Ada}<", people);
        Assert.Contains($"ben · {roles.Ben}<", people);
        using var refusal = await ben.Http.GetAsync("/people");
        Assert.Equal(System.Net.HttpStatusCode.Forbidden, refusal.StatusCode);

        // The newest act comes first: Ben's sign-in of today, then what Ada did under the release.
        Assert.Matches(@"(?s)Ben Birch <small>ben</small></td>\s*<td>Sign in as ben<"
            + @".*Ada Alder <small>ada</small></td>\s*<td>Add account ben<",
            await ada.ReadAsync("/acts"));
        await console.StopLocalAsync();
    }

    private static async Task<int> SignInAsync(ConsoleVisitor visitor, string account, string password) =>
        (await visitor.SendAsync("/sign-in?next=/people", "/sign-in", ("account", account), ("password", password),
            ("code", AuthenticatorApp.Code(AuthenticatorKey)))).Status;
}
