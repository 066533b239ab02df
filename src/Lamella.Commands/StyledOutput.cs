using Spectre.Console;

namespace Lamella.Commands;

/// <summary>Creates consoles that write colours only to a terminal.</summary>
internal static class StyledOutput
{
    public static IAnsiConsole For(TextWriter writer)
    {
        // By itself, the library trusts the variable TERM for any writer but the standard ones.
        var output = new AnsiConsoleOutput(writer);
        return AnsiConsole.Create(new AnsiConsoleSettings { Out = output, Ansi = output.IsTerminal ? AnsiSupport.Detect : AnsiSupport.No });
    }
}
