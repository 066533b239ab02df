using System.CommandLine.Help;
using System.CommandLine.Invocation;

namespace Lamella.Cli;

/// <summary>Prints the program's commands in groups. Each command has the usual help.</summary>
internal sealed class GroupedHelp(IReadOnlyList<CommandGroup> groups) : SynchronousCommandLineAction
{
    public override bool ClearsParseErrors => true;

    public override int Invoke(ParseResult parseResult)
    {
        if (parseResult.CommandResult.Command is not RootCommand root)
            return new HelpAction().Invoke(parseResult);

        var output = parseResult.InvocationConfiguration.Output;
        var width = root.Subcommands.Max(command => command.Name.Length);
        output.WriteLine(root.Description);
        foreach (var group in groups)
        {
            output.WriteLine($"\n{group.Heading}:");
            foreach (var command in group.Commands)
                output.WriteLine($"  {command.Name.PadRight(width)}  {command.Description}");
        }

        output.WriteLine($"\nUsage:\n  {CommandName.Current} [command] [options]");
        output.WriteLine("\nAdd --help to a command to see its options. --version shows Lamella's version.");
        return 0;
    }
}

internal sealed record CommandGroup(string Heading, IReadOnlyList<Command> Commands);
