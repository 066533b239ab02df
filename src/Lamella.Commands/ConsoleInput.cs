using Spectre.Console;

namespace Lamella.Commands;

/// <summary>Reads secrets that must not be command-line arguments, which other users of the machine can see.</summary>
internal static class ConsoleInput
{
    /// <summary>Reads a line, with a prompt if the input is a terminal.</summary>
    public static string ReadLine(string prompt)
    {
        if (!Console.IsInputRedirected)
            Console.Write($"{prompt}: ");
        return Console.In.ReadLine() ?? "";
    }

    /// <summary>Reads a line that a terminal does not show.</summary>
    internal static string ReadPassword(string prompt) => Console.IsInputRedirected
        ? ReadLine(prompt)
        : AnsiConsole.Prompt(new TextPrompt<string>($"{Markup.Escape(prompt)}:").Secret(mask: null));
}
