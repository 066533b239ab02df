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
        Assert.Matches($"(?s)Question first.*Count and answer.*{proposed:d MMM yyyy, HH:mm} UTC · Study small.*Read and decide",
            await ReadTasksAsync(steward));
        Assert.DoesNotContain("paused", await ReadTasksAsync(steward));
        Assert.Contains("New work is paused.", await ReadTasksAsync(manager));
        Assert.DoesNotContain("Study small", await ReadTasksAsync(manager));
        Assert.Matches("(?s)Nothing waits for you.*Study small.*Question first", await pathologist.ReadAsync("/"));
    }

    private static async Task<string> ReadTasksAsync(ConsoleVisitor person) => (await person.ReadAsync("/")).Split("</section>")[0];
}
