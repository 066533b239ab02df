namespace Lamella.Consoles.Tests;

/// <summary>Runs verbs in this process.</summary>
internal static class Terminal
{
    public static async Task<string> DoAsync(params string[] words)
    {
        using var output = new StringWriter();
        var exit = await CommandRunner.RunAsync(Cli.Commands.All(), words, output, output, CancellationToken.None);
        return exit == 0 ? output.ToString() : throw new InvalidOperationException($"{string.Join(' ', words)}: {exit}\n{output}");
    }

    /// <summary>Joins with a code, and returns the six words.</summary>
    public static async Task<string> JoinAsync(string folder, string code) => (await DoAsync("site", "join", folder, "--code", code))
        .Split('\n').First(line => line.StartsWith("  ", StringComparison.Ordinal)).Trim();

    public static WebAddress ChooseAddress() => WebAddress.Parse($"127.0.0.1:{Ports.FindFree()}");
}
