using System.Diagnostics;

namespace Lamella.Bench;

/// <summary>Runs command lines through the program's entry point, in this process, and logs them with their output.</summary>
internal sealed class UserTerminal(string log, CancellationToken cancellation)
{
    private readonly List<TypedCommand> commands = [];

    public IReadOnlyList<TypedCommand> Commands => commands;

    public string LastOutput => commands[^1].Output;

    /// <returns>Whether the command succeeded.</returns>
    public async Task<bool> TypeAsync(params string[] words)
    {
        using var text = new StringWriter();
        var output = TextWriter.Synchronized(text);
        var watch = Stopwatch.StartNew();
        var exit = await Lamella.Commands.CommandRunner.RunAsync(Cli.Commands.All(), words, output, output, cancellation);
        Record(new TypedCommand(string.Join(' ', words.Select(ShellWord.Quote)), exit, $"{text}({watch.Elapsed.TotalSeconds:0.0} s)"));
        return exit == 0;
    }

    public void Record(TypedCommand command)
    {
        commands.Add(command);
        File.AppendAllText(log, $"$ ./lamella {command.Line}\n{command.Output} exit code {command.Exit}\n\n");
    }
}
