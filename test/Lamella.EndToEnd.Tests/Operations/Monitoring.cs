using System.CommandLine;
using Microsoft.Extensions.Logging;

namespace Lamella.EndToEnd.Tests;

/// <summary>A running site or coordinator as monitoring sees it: exit code, status, log and metrics.</summary>
/// <param name="folder">The program's folder.</param>
/// <param name="time">The program's clock.</param>
/// <param name="log">Gets what the program has logged.</param>
/// <param name="metrics">Gets the program's metrics by name with labels.</param>
internal sealed class Monitoring(Func<Command> program, string folder, ManualTime time,
    Func<IReadOnlyList<(LogLevel Level, int Number, string Message)>> log, Func<Task<Dictionary<string, double>>> metrics)
{
    /// <summary>Between two looks of the programs at their own health.</summary>
    public static readonly TimeSpan Beat = TimeSpan.FromSeconds(20);

    /// <summary>Number of the message that a problem is solved.</summary>
    private const int Solved = 102;

    /// <summary>Runs a command in this process, with <c>--json</c>.</summary>
    public static async Task<(int Exit, JsonElement Result)> AskAsync(Command program, string verb, string folder)
    {
        using var output = new StringWriter();
        var exit = await program.Parse([verb, folder, "--json"]).InvokeAsync(
            new InvocationConfiguration { Output = output, EnableDefaultExceptionHandler = false });
        return (exit, JsonElement.Parse(output.ToString()));
    }

    /// <summary>Until a check passes.</summary>
    public Task PassesAsync(string check) =>
        Eventually.HoldsAsync(() => HasAsync("health", "findings", check, "", HealthVerdict.Pass));

    /// <summary>Until all four channels name a problem. The clock moves by one beat, which is the longest that any of them waits.</summary>
    /// <param name="word">What the log says of it beside the check and its code; empty: nothing.</param>
    public async Task NamesAsync(string check, string code, HealthVerdict verdict, string word = "")
    {
        var number = verdict == HealthVerdict.Fail ? 2 : 1;
        await HoldsAsync("exit code", async () => (await AskAsync(program(), "health", folder)).Exit >= number
            && await HasAsync("health", "findings", check, code, verdict));
        await HoldsAsync("status", () => HasAsync("status", "health", check, code, verdict));
        time.Advance(Beat);
        await HoldsAsync("log", () => Task.FromResult(log().Any(m => m.Level >= LogLevel.Warning && m.Message.Contains($" {check}: {code}")
            && m.Message.Contains(word))));
        await HoldsAsync("metrics", async () =>
            (await metrics()).GetValueOrDefault($"lamella_health{{check=\"{check}\",code=\"{code}\"}}") == number);

        Task<TimeSpan> HoldsAsync(string channel, Func<Task<bool>> holds) => Eventually.HoldsAsync(holds,
            otherwise: () => $"The {channel} does not name {check} {code}. Log:\n{string.Join('\n', log())}");
    }

    /// <summary>Until a problem is solved in the log and the metrics too, with the next beat.</summary>
    public async Task SolvedAsync(string check)
    {
        await PassesAsync(check);
        time.Advance(Beat);
        await Eventually.HoldsAsync(() => log().Any(m => m.Number == Solved && m.Message.Contains(check)));
        await MeasuresAsync(check, 0);

        // A value that stayed under the problem's code would keep an alert firing.
        Assert.Single((await metrics()).Keys, name => name.StartsWith($"lamella_health{{check=\"{check}\"", StringComparison.Ordinal));
    }

    /// <summary>Until the metrics have a value for a check.</summary>
    public Task MeasuresAsync(string check, double value, string code = "") => Eventually.HoldsAsync(async () =>
        (await metrics()).TryGetValue($"lamella_health{{check=\"{check}\",code=\"{code}\"}}", out var found) && found == value);

    private async Task<bool> HasAsync(string verb, string list, string check, string code, HealthVerdict verdict) =>
        (await AskAsync(program(), verb, folder)).Result.GetProperty(list).EnumerateArray().Any(f =>
            f.GetProperty("check").GetString() == check && f.GetProperty("code").GetString() == code
            && Enum.Parse<HealthVerdict>(f.GetProperty("verdict").GetString()!, ignoreCase: true) == verdict);
}
