using System.CommandLine;

namespace Lamella.Commands.Tests;

/// <summary>Scripts and monitoring rely on these numbers.</summary>
public sealed class ExitCodeTests
{
    [Fact]
    public async Task A_command_ends_with_0_when_done_1_for_an_error_2_when_stopped_and_3_for_a_bug()
    {
        using var stop = new CancellationTokenSource();

        Assert.Equal(0, await RunAsync(() => { }));
        Assert.Equal(1, await RunAsync(() => { }, "--unknown"));
        Assert.Equal(1, await RunAsync(() => throw new LamellaException(ErrorCodes.FileMissing, "It is missing.", "Create it.")));
        Assert.Equal(3, await RunAsync(() => throw new InvalidOperationException()));
        Assert.Equal(2, await RunAsync(() =>
        {
            stop.Cancel();
            stop.Token.ThrowIfCancellationRequested();
        }));

        Task<int> RunAsync(Action action, params string[] arguments)
        {
            var root = new RootCommand();
            root.SetAction(_ => action());
            return CommandRunner.RunAsync(root, arguments, TextWriter.Null, TextWriter.Null, stop.Token);
        }
    }

    [Fact]
    public async Task A_decimal_comma_is_refused_and_not_dropped()
    {
        var root = new RootCommand { new Option<double?>("--budget") };
        root.SetAction(_ => { });
        using var errors = new StringWriter();

        Assert.Equal(1, await CommandRunner.RunAsync(root, ["--budget", "12,9"], TextWriter.Null, errors, CancellationToken.None));
        Assert.Contains("--budget 12.9", errors.ToString());
        Assert.Equal(0, await CommandRunner.RunAsync(root, ["--budget", "12.9"], TextWriter.Null, errors, CancellationToken.None));
    }

    [Fact]
    public async Task A_value_that_begins_with_an_at_sign_is_a_name()
    {
        var column = new Option<string>("--column");
        var root = new RootCommand { column };
        string? read = null;
        root.SetAction(parsed => { read = parsed.GetValue(column); });

        await CommandRunner.RunAsync(root, ["--column", "@admission"], TextWriter.Null, TextWriter.Null, CancellationToken.None);

        Assert.Equal("@admission", read);
    }

    [Theory]
    [InlineData(HealthVerdict.Pass, 0)]
    [InlineData(HealthVerdict.Warn, 1)]
    [InlineData(HealthVerdict.Fail, 2)]
    internal void Health_ends_as_monitoring_expects(HealthVerdict verdict, int code) =>
        Assert.Equal(code, new HealthReport("site", [new HealthFinding("disk", verdict, "")]).ExitCode);
}
