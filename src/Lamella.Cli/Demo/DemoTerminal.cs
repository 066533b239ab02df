namespace Lamella.Cli;

/// <summary>Runs the program's own commands for the demo and prints them as typed in a terminal.</summary>
/// <param name="details">Where commands and their output are shown.</param>
internal sealed class DemoTerminal(TextWriter details)
{
    private const string Indent = "     ";

    /// <summary>Prints a line of detail.</summary>
    public void Show(string line) => details.WriteLine(Indent + line);

    /// <summary>Prints a command, runs it, and prints its output.</summary>
    /// <returns>The output.</returns>
    /// <exception cref="LamellaException">The command failed.</exception>
    public async Task<string> ShowAsync(CancellationToken cancellation, params string[] words)
    {
        Show($"$ ./lamella {string.Join(' ', words.Select(Quoted))}");
        var said = await DoAsync(cancellation, words);
        foreach (var line in said.TrimEnd('\n').Split('\n'))
            Show($"  {line}");
        return said;
    }

    /// <summary>Runs a command.</summary>
    /// <returns>The output.</returns>
    /// <exception cref="LamellaException">The command failed.</exception>
    public static async Task<string> DoAsync(CancellationToken cancellation, params string[] words)
    {
        var output = new StringWriter { NewLine = "\n" };
        var exit = await Commands.All().Parse(words).InvokeAsync(
            new InvocationConfiguration
            {
                EnableDefaultExceptionHandler = false,
                ProcessTerminationTimeout = null,
                Output = output,
                Error = output
            }, cancellation);
        return exit == 0
            ? output.ToString()
            : throw new LamellaException(ErrorCodes.RequestRefused, $"'{string.Join(' ', words)}' failed with "
                + $"exit code {exit}:\n{output}", "Correct the error shown above, then repeat the command.");
    }

    /// <summary>Shortens paths to relative ones, as a user would type them.</summary>
    private static string Quoted(string word)
    {
        var shown = Path.IsPathFullyQualified(word) && Path.GetRelativePath(Environment.CurrentDirectory, word) is var near
            && near.Length < word.Length ? near : word;
        return ShellWord.Quote(shown);
    }
}
