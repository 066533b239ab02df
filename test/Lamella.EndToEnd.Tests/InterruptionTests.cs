using System.CommandLine;

namespace Lamella.EndToEnd.Tests;

public sealed class InterruptionTests
{
    [Fact]
    public async Task A_verb_that_takes_no_token_stops_too()
    {
        using var stop = new CancellationTokenSource();
        var (root, ended) = (new RootCommand(), new TaskCompletionSource());
        root.SetAction(_ =>
        {
            stop.Cancel();
            ended.Task.Wait();
        });

        var exit = await CommandRunner.RunAsync(root, [], TextWriter.Null, TextWriter.Null, stop.Token);
        ended.SetResult();

        Assert.Equal(2, exit);
    }
}
