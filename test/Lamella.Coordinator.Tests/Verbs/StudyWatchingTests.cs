using System.Threading.Channels;

namespace Lamella.Coordinator.Tests;

/// <summary>What a watched study says in a pipe.</summary>
public class StudyWatchingTests
{
    [Fact]
    public async Task A_run_that_stands_still_says_why_though_nothing_changes_afterwards_and_a_restart_does_not_end_it()
    {
        var (views, said, time) = (Channel.CreateUnbounded<StudyView?>(), new Lines(), new ManualTime());
        var watching = StudyMonitor.WritePlainAsync(views.Reader.ReadAllAsync(), said, time);
        await ShowAsync(RunStatus.Running, 1, "alder trains, step 3 of 20");
        Assert.Equal("fedavg, seed 1: running, round 1 of 3  (alder trains)", await said.NextAsync());

        // Printed a moment later, and not with the next change, which never comes.
        await ShowAsync(RunStatus.Running, 1, "alder is not connected");
        while (!said.HasNext)
        {
            time.Advance(TimeSpan.FromSeconds(1));
            await Task.Yield();
        }

        Assert.Equal("fedavg, seed 1: running, round 1 of 3  (alder is not connected)", await said.NextAsync());
        await views.Writer.WriteAsync(null);
        Assert.Equal(StudyMonitor.UnreachableMessage, await said.NextAsync());
        await ShowAsync(RunStatus.Completed, 3, "");
        Assert.Equal("fedavg, seed 1: completed, round 3 of 3", await said.NextAsync());
        views.Writer.Complete();
        Assert.Equal(RunStatus.Completed, (await watching).Runs[0].Status);

        ValueTask ShowAsync(RunStatus status, int round, string waiting) => views.Writer.WriteAsync(
            new StudyView("0", "small", "test", "Dr Test", StudyStatus.Running, [],
                [new RunView("fedavg", 1, status, round, 3, null, "", waiting)]));
    }

    [Fact]
    public async Task Plain_lines_name_the_hospitals_that_have_not_approved_once()
    {
        using var said = new StringWriter();
        string?[] reasons = ["has not approved the study", "has not approved the study", null];
        var views = reasons.Select(whyNot => new StudyView("0", "small", "test", "Dr Test", StudyStatus.Proposed,
            [new("alder", true, null, null, 0), new("birch", true, whyNot, null, 0)], []));

        await StudyMonitor.WritePlainAsync(views.ToAsyncEnumerable(), said, TimeProvider.System);

        Assert.Equal("birch: has not approved the study\nbirch: has approved\n", said.ToString().ReplaceLineEndings("\n"));
    }

    /// <summary>Lines as they are written.</summary>
    private sealed class Lines : StringWriter
    {
        private readonly Channel<string> lines = Channel.CreateUnbounded<string>();

        public bool HasNext => lines.Reader.TryPeek(out _);

        public ValueTask<string> NextAsync() => lines.Reader.ReadAsync();

        public override void WriteLine(string? value) => lines.Writer.TryWrite(value ?? "");
    }
}
