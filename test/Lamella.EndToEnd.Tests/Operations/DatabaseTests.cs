using System.Runtime.Versioning;

namespace Lamella.EndToEnd.Tests;

/// <summary>A coordinator whose ledger is in a real PostgreSQL.</summary>
[UnsupportedOSPlatform("windows")]
[Trait("Tier", "long")]
public sealed class DatabaseTests(PostgresServer server) : FolderTests, IClassFixture<PostgresServer>
{
    [Fact]
    public async Task A_study_on_a_database_that_is_stopped_in_the_middle_and_started_again_ends_in_the_same_bytes()
    {
        server.Require();
        using var study = new SmallFederation { Training = SmallFederation.Sgd(4, 4) };
        var simulated = await study.RunAsync();
        await using var federation =
            new NetworkFederation(study) { Database = server.ConnectionString(server.NewDatabase()), Metrics = "127.0.0.1:0" };
        var second = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        federation.OnEvent = e =>
        {
            if (e is SiteStarted { Round: 2 })
                second.TrySetResult();
        };
        await federation.BeginAsync();
        await second.Task.WaitAsync(Eventually.Longest);
        await federation.StopCoordinatorAsync();
        await federation.StartCoordinatorAsync();
        await federation.EndWithAsync(simulated.Result.Model);
        Assert.False(File.Exists(federation.PathOf("coordinator", "ledger.db")));
        using var scrape = new Scrape(federation.Coordinator.Operations!);
        Assert.Equal("ready\n", (await scrape.GetAsync("ready")).Text);
    }

    [Fact]
    public async Task The_verbs_run_on_a_database_and_its_password_is_for_nobody_else_and_in_no_line_they_say()
    {
        server.Require();
        var (place, port) = (PathOf("hub"), Ports.FindFree());
        var settings = server.Settings(server.NewDatabase());
        var (exit, said, errors) = await LamellaCommand.RunAsync(
            "coordinator", "init", place, "--federation", "test", "--address", $"127.0.0.1:{port}", "--listen", $"127.0.0.1:{port}",
            "--database", settings.ConnectionString);
        Assert.True(exit == 0, errors);
        const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        Assert.Equal(Private | UnixFileMode.UserExecute, File.GetUnixFileMode(place));
        Assert.Equal(Private, File.GetUnixFileMode(Path.Combine(place, "coordinator.json")));
        var all = said + errors;
        for (var start = 0; start < 2; start++)
        {
            using var hub = LamellaProcess.Start("coordinator", "run", place);
            await hub.HearAsync("listens on");
            var status = await LamellaCommand.RunAsync("coordinator", "status", place, "--json");
            Assert.Equal(1, JsonElement.Parse(status.Output).GetProperty("entries").GetInt32());
            Assert.Equal(0, await hub.EndAsync());
            var (_, output, told) = await hub.WaitAsync();
            all += status.Output + output + told;
        }

        // A wrong password is a fault in words, and the word itself is not among them.
        var path = Path.Combine(place, "coordinator.json");
        await File.WriteAllTextAsync(path, (await File.ReadAllTextAsync(path)).Replace(
            PostgresServer.Password, "a-wrong;word"));
        var wrong = await LamellaCommand.RunAsync("coordinator", "run", place);
        Assert.Equal(1, wrong.Exit);
        Assert.StartsWith("LML", wrong.Errors);
        Assert.DoesNotContain("a-wrong;word", wrong.Output + wrong.Errors);
        Assert.DoesNotContain(PostgresServer.Password, all);
    }
}
