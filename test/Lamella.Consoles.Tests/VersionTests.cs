namespace Lamella.Consoles.Tests;

public sealed class VersionTests : ConsoleTests
{
    private const string Title = "Grade and remission " + BrowserPerson.Markup;

    private string Newest =>
        $"/studies/{Readable.Hash(Coordinator.State.Studies.Values.Single(study => study.Cancellation is null).Study)}";

    [Fact]
    public async Task A_steward_sees_all_changes_since_her_version_keeps_her_matches_and_signs()
    {
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        var researcher = await (await StartAsync(CoordinatorConsole.Kind)).EnterAsync("researcher");
        await MatchAsync(steward);

        await researcher.SendAsync($"/propose?from={Study.Split('/')[^1]}", "/propose", ("purpose", "a test"),
            ("protocol", Protocol.Replace("rounds: 3", "rounds: 4")));
        Assert.Contains("is proposed", await CorrectAsync(researcher, Newest, Title, "a test"));
        await Eventually.HoldsAsync(async () => (await SiteHost.GetStatusAsync()).Studies.Count(study => study.Version?.Next != null) == 2);

        Assert.Contains("Open version 2", await steward.ReadAsync(Study));
        Assert.Matches("(?s)Version 3: 2 changes since version 1.*Grade and response.*Training: rounds.*>3<.*>4<",
            await steward.ReadAsync(Newest));
        Assert.Contains("Training: rounds: from '3' to '4'", await Terminal.DoAsync("site", "status", Site.FullName));
        Assert.DoesNotContain("<i id", await steward.Http.GetStringAsync(Newest));
        await steward.SendAsync(Newest, $"{Newest}/reuse");
        await Eventually.HoldsAsync(async () => (await steward.ReadAsync(Newest)).Contains("Approve and sign"));
        Assert.Contains("Approved and signed", (await steward.SendAsync(Newest, $"{Newest}/approval")).Page);

        await Eventually.HoldsAsync(async () => (await SiteHost.GetStatusAsync()).Studies.Any(study => study.HasResult));
        var files = 4 + Coordinator.State.Studies.Values.First().Plan.Methods[0].Tally!.Rounds;
        Assert.Matches($@"Version 3</small>\s*</th>\s*<td[^>]*>{files}<", await steward.ReadAsync("/egress"));
        Assert.Contains("has ended", await CorrectAsync(researcher, Newest, "Too late", "a test"));
    }

    [Fact]
    public async Task A_purpose_alone_can_be_corrected_and_a_proposal_has_one_next_version()
    {
        var researcher = await (await StartAsync(CoordinatorConsole.Kind)).EnterAsync("researcher");
        Assert.Contains("does not differ", await CorrectAsync(researcher, Study, "Grade and response", "a test"));
        Assert.Contains("aria-invalid=\"true\"", await CorrectAsync(researcher, Study, "", "a test"));

        for (var attempt = 0; attempt < 2; attempt++)
        {
            await Terminal.DoAsync("study", "propose", PathOf("study.yaml"), "--at", CoordinatorFolder, "--purpose", "a paper",
                "--by", "test", "--replaces", Study.Split('/')[^1]);
        }

        Assert.Contains("has a newer version", await CorrectAsync(researcher, Study, Title, "a test"));
        Assert.Equal(2, Coordinator.State.Studies.Count);
        Assert.Matches("(?s)Purpose.*a test.*a paper", await researcher.ReadAsync(Newest));
    }

    private static async Task<string> CorrectAsync(ConsoleVisitor researcher, string study, string title, string purpose) =>
        (await researcher.SendAsync($"{study}/correction", $"{study}/correction", ("title", title), ("purpose", purpose))).Page;
}
