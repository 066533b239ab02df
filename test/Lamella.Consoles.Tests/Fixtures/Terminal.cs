namespace Lamella.Consoles.Tests;

/// <summary>Runs verbs in this process.</summary>
internal static class Terminal
{
    public static Task<string> DoAsync(params string[] words) => RunAsync(Cli.Commands.All(), words);

    /// <summary>Shares an encoder from a computer that has a registry of its own.</summary>
    public static Task<string> ShareAsync(string registry, string weights, string at, params string[] more) =>
        RunAsync([EncoderVerb.Create(registry)], ["encoder", "share", weights, "--at", at, .. more]);

    /// <summary>Joins with a code, records the consortium's agreement, and returns the six words.</summary>
    public static async Task<string> JoinAsync(string folder, string code)
    {
        var joined = await DoAsync("site", "join", folder, "--code", code);
        await DoAsync("site", "policy", folder, "--agreement", "Made-up agreement");
        return joined.Split('\n').First(line => line.StartsWith("  ", StringComparison.Ordinal)).Trim();
    }

    public static WebAddress ChooseAddress() => WebAddress.Parse($"127.0.0.1:{Ports.FindFree()}");

    private static async Task<string> RunAsync(System.CommandLine.RootCommand verbs, string[] words)
    {
        using var output = new StringWriter();
        var exit = await CommandRunner.RunAsync(verbs, words, output, output, CancellationToken.None);
        return exit == 0 ? output.ToString() : throw new InvalidOperationException($"{string.Join(' ', words)}: {exit}\n{output}");
    }
}
