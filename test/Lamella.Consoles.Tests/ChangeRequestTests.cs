namespace Lamella.Consoles.Tests;

public sealed class ChangeRequestTests : ConsoleTests
{
    private const string Wish = "Add differential privacy " + BrowserPerson.Markup;

    [Fact]
    public async Task A_request_reaches_the_researcher_through_the_egress_log_and_the_steward_can_still_approve()
    {
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        var researcher = await (await StartAsync(CoordinatorConsole.Kind)).EnterAsync("researcher");
        await MatchAsync(steward);

        await steward.SendAsync(Study, $"{Study}/change-request", ("reason", Wish));
        await Eventually.HoldsAsync(async () => (await researcher.ReadAsync(Study)).Contains(Wish));

        Assert.DoesNotContain("<i id", await researcher.Http.GetStringAsync(Study) + await steward.Http.GetStringAsync(Study));
        Assert.Contains("asked for a change", await researcher.ReadAsync("/"));
        Assert.Contains($"CHANGE REQUESTED by north: {Wish}", await ReadStatusAsync());
        Assert.Contains("Change requested, signed as number", await steward.ReadAsync("/egress"));
        Assert.Matches("(?s)Nothing waits for you.*hange requested", await steward.ReadAsync("/"));
        Assert.Contains("already asked for this", (await steward.SendAsync(Study, $"{Study}/change-request", ("reason", Wish))).Page);

        Assert.Contains("Approved and signed", (await steward.SendAsync(Study, $"{Study}/approval")).Page);
        await Eventually.HoldsAsync(async () => !(await ReadStatusAsync()).Contains("CHANGE REQUESTED"));
    }

    [Fact]
    public async Task A_rejection_can_follow_a_request_and_no_request_a_rejection()
    {
        Task<string> SignAsync(string verb) => Terminal.DoAsync("site", verb, Site.FullName, "small", "--by", "Steward", "--reason", Wish);

        await SignAsync("request-change");
        await SignAsync("reject");

        await Eventually.HoldsAsync(async () => (await ReadStatusAsync()).Contains("has refused the study"));
        Assert.Contains("Nothing was changed",
            (await Assert.ThrowsAsync<InvalidOperationException>(() => SignAsync("request-change"))).Message);
    }

    private Task<string> ReadStatusAsync() => Terminal.DoAsync("study", "status", "small", "--at", CoordinatorFolder);
}
