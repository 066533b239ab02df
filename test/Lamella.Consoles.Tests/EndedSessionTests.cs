using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;

namespace Lamella.Consoles.Tests;

/// <summary>Pages that are open in a browser show nothing more when their session has ended.</summary>
[Trait("Tier", "long")]
public sealed class EndedSessionTests : ConsoleTests
{
    private const string Account = "staff", Patient = "F-002";

    [Theory]
    [InlineData("signs out")]
    [InlineData("loses a role")]
    [InlineData("is disabled")]
    public async Task Every_tab_closes_and_the_back_button_restores_none(string how)
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await BrowserPerson.LaunchAsync(playwright);
        var (console, first, roster) = await OpenRosterAsync(browser);
        var cases = await OpenAsync(first, $"{Study}/cases");
        var dossier = await OpenAsync(first, $"{Study}/dossier");
        var study = await OpenAsync(first, Study);
        IPage[] tabs = [roster, cases, dossier, study];
        foreach (var tab in tabs)
            await tab.EvaluateAsync("document.body.append('A mark'); addEventListener('beforeunload', event => event.preventDefault())");
        var left = await OpenAsync(first, new Uri(roster.Url).PathAndQuery);
        await left.GotoAsync(new Uri(new Uri(left.Url), "/assets/icon.svg").AbsoluteUri);

        var accounts = console.App.Services.GetRequiredService<AccountManager>();
        if (how == "signs out")
            await first.GetByText("Sign out").ClickAsync();
        else
            await accounts.UpdateAsync(Account, ["steward"], isDisabled: how == "is disabled", by: "administrator");

        foreach (var tab in tabs)
            await Assertions.Expect(tab.Locator("body")).Not.ToContainTextAsync("A mark");
        await left.GoBackAsync();
        foreach (var tab in new[] { roster, cases, left })
        {
            await Assertions.Expect(tab.Locator("h1")).ToHaveTextAsync("Please sign in");
            Assert.DoesNotContain(Patient, await tab.ContentAsync());
        }
    }

    [Fact]
    public async Task A_page_closes_when_its_session_expires_and_is_hidden_while_nobody_can_tell()
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await BrowserPerson.LaunchAsync(playwright);
        var (_, first, roster) = await OpenRosterAsync(browser);
        var body = Assertions.Expect(roster.Locator("body"));

        await first.Context.SetOfflineAsync(true);
        await first.Context.Clock.SetSystemTimeAsync(TimeProvider.System.GetUtcNow().AddHours(1).UtcDateTime);
        await body.ToHaveCSSAsync("opacity", "0");
        await first.Context.SetOfflineAsync(false);
        await body.ToHaveCSSAsync("opacity", "1");
        await body.ToContainTextAsync(Patient);

        Time.Ahead = ConsoleProgram.Session;
        await Assertions.Expect(first.Locator("h1")).ToHaveTextAsync("Sign in");
    }

    /// <summary>Opens a path of the console in a further tab of the same browser.</summary>
    private static async Task<IPage> OpenAsync(IPage first, string path)
    {
        var tab = await first.Context.NewPageAsync();
        await tab.GotoAsync(new Uri(new Uri(first.Url), path).AbsoluteUri);
        return tab;
    }

    private async Task<(RunningConsole Console, IPage First, IPage Roster)> OpenRosterAsync(IBrowser browser)
    {
        await StartViewerAsync();
        var options = new ConsoleOptions(Site.FullName, Terminal.ChooseAddress());
        var link = DemoAccounts.Create(options, Account, "Staff with two roles", ["steward", "pathologist"]);
        var console = await StartAsync(SiteConsole.Kind, _ => options);
        await MatchAsync(await console.EnterAsync("steward"));

        var context = await browser.NewContextAsync();
        context.SetDefaultTimeout((float)Eventually.Longest.TotalMilliseconds);
        Assertions.SetDefaultExpectTimeout((float)Eventually.Longest.TotalMilliseconds);
        var first = await context.NewPageAsync();
        await first.GotoAsync($"{link}");
        await first.GetByRole(AriaRole.Button, new() { Name = "Continue" }).ClickAsync();
        await first.GetByText("Sign out").WaitForAsync();

        var cohort = new CohortStore(Site).List().Single().Name;
        var roster = await OpenAsync(first, $"{Study}/roster?cohort={cohort}");
        await Assertions.Expect(roster.Locator("body")).ToContainTextAsync(Patient);
        return (console, first, roster);
    }
}
