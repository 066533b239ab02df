using Microsoft.Extensions.DependencyInjection;

namespace Lamella.Consoles.Tests;

public sealed class RosterTests : ConsoleTests
{
    [Fact]
    public async Task A_steward_reads_the_roster_before_signing_sees_no_cases_and_a_withdrawal_deletes_the_list()
    {
        var viewer = (await StartViewerAsync()).Services.GetRequiredService<WebAddress>().Url;
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        await MatchAsync(steward);
        var cohort = new CohortStore(Site).List().Single().Name;
        async Task<string> ListAsync() =>
            (await Terminal.DoAsync("site", "roster", Site.FullName, "small", "--cohort", cohort)).Split("Roster: ")[1].Trim();

        var page = await steward.ReadAsync($"{Study}/roster?cohort={cohort}");
        using var cases = await steward.Http.GetAsync(new Uri(viewer, $"{Study}/cases"));
        var file = await ListAsync();

        Assert.Matches("(?s)The study uses 48 patients.*F-002.{0,60}Training.*F-003.{0,60}Test", page);
        Assert.Equal(403, (int)cases.StatusCode);
        Assert.Contains("F-003,,yes,test,,", await File.ReadAllLinesAsync(file));
        await Terminal.DoAsync("site", "cohort", "exclude", Site.FullName, cohort, "F-003", "--by", "Steward");
        Assert.False(File.Exists(file));
        Assert.DoesNotContain("F-003", await File.ReadAllTextAsync(await ListAsync()));
    }
}
