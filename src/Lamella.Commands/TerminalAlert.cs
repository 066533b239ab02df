namespace Lamella.Commands;

/// <summary>Highlights warnings on a terminal; files and pipes get plain text.</summary>
internal static class TerminalAlert
{
    private const string Red = "\e[31m", Plain = "\e[0m";

    /// <summary>Gets the text, in red if the output is a terminal with colours (no-color.org).</summary>
    public static string In(TextWriter output, string text) =>
        output == Console.Out && !Console.IsOutputRedirected && string.IsNullOrEmpty(Environment.GetEnvironmentVariable("NO_COLOR"))
            ? Red + text + Plain : text;
}
