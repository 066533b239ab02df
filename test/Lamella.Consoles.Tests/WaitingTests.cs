using Microsoft.Playwright;

namespace Lamella.Consoles.Tests;

public sealed class WaitingTests : ConsoleTests
{
    [Fact]
    public async Task Each_role_first_finds_its_own_tasks_with_their_dates()
    {
        var console = await StartAsync(SiteConsole.Kind);
        var steward = await console.EnterAsync("steward");
        var manager = await console.EnterAsync("administrator");
        var pathologist = await console.EnterAsync("pathologist");
        await PutQuestionAsync(QuestionTests.Question);
        await manager.SendAsync("/health", "/health/pause");
        var proposed = DateTimeOffset.FromUnixTimeMilliseconds(Coordinator.State.Studies.Values.Single().ProposedAt);

        Assert.True(proposed > DateTimeOffset.UnixEpoch);
        Assert.Matches($"(?s)Question.*Count and answer.*Grade and response.*{proposed:d MMM yyyy, HH:mm} UTC.*Read and decide",
            await ReadTasksAsync(steward));
        Assert.DoesNotContain("paused", await ReadTasksAsync(steward));
        Assert.Contains("New work is paused.", await ReadTasksAsync(manager));
        Assert.DoesNotContain("Grade and response", await ReadTasksAsync(manager));
        Assert.Matches("(?s)Nothing waits for you.*Grade and response.*Question", await pathologist.ReadAsync("/"));
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task A_study_shows_no_time_left_once_its_hospital_is_lost()
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await BrowserPerson.LaunchAsync(playwright);
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        var link = (await StartAsync(CoordinatorConsole.Kind)).Links["researcher"];
        var researcher = await BrowserPerson.OpenAsync(browser, $"{link}");
        await File.WriteAllTextAsync(PathOf("long.yaml"), Protocol.Replace("small", "long").Replace("rounds: 3", "rounds: 10000"));
        await Terminal.DoAsync("study", "propose", PathOf("long.yaml"), "--at", CoordinatorFolder, "--purpose", "a test", "--by", "test");
        await MatchAsync(steward);
        await ApproveWithCohortAsync(steward, "long", new CohortStore(Site).List().Single().Name);
        await researcher.ClickAsync("Continue");
        await researcher.Page.GotoAsync($"{new Uri(link, "/studies/long")}");
        await researcher.SeeAsync("rounds · about");

        await StopSiteAsync();

        await researcher.SeeAsync("cannot continue without north");
        await Assertions.Expect(researcher.Page.GetByText("rounds · about")).ToBeHiddenAsync();
        await researcher.InspectAsync("study-blocked");
        Assert.Empty(await researcher.LeaveAsync());
    }

    private static async Task<string> ReadTasksAsync(ConsoleVisitor person) => (await person.ReadAsync("/")).Split("</section>")[0];
}
