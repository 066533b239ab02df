using System.Text.RegularExpressions;

namespace Lamella.Commands;

/// <summary>
/// Gets the command that starts this program. Messages say <c>./lamella</c>, as in a checkout. An installed bundle sets
/// <c>LAMELLA_COMMAND</c>, and the .NET tool runs as <c>lamella</c>; messages use that instead, so that commands work when pasted.
/// </summary>
internal static partial class CommandName
{
    internal const string InCheckout = "./lamella";

    private const string Variable = "LAMELLA_COMMAND", Tool = "lamella";

    public static string Current => Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } set ? set
        : Path.GetFileNameWithoutExtension(Environment.ProcessPath) == Tool ? Tool : InCheckout;

    /// <summary>Replaces the command's name in all console output.</summary>
    public static void RenameInConsole()
    {
        if (Current == InCheckout)
            return;
        Console.SetOut(new Renaming(Console.Out) { NewLine = Console.Out.NewLine });
        Console.SetError(new Renaming(Console.Error));
    }

    /// <summary>Replaces the name <c>./lamella</c> in a text.</summary>
    /// <param name="name">The new name; null: the one of this installation.</param>
    public static string Rename(string text, string? name = null) => Called().Replace(text, name ?? Current);

    /// <summary>Matches the name as a whole word, not as the start of a path.</summary>
    [GeneratedRegex(@"(?<![\w./-])\./lamella(?![\w./-])")]
    private static partial Regex Called();

    private sealed class Renaming(TextWriter to) : TextWriter
    {
        public override Encoding Encoding => to.Encoding;

        public override void Write(char value) => to.Write(value);

        public override void Write(char[] buffer, int index, int count) => to.Write(buffer, index, count);

        public override void Write(string? value) => to.Write(value is null ? null : Rename(value));

        public override void WriteLine(string? value) => to.WriteLine(value is null ? null : Rename(value));

        public override void Flush() => to.Flush();
    }
}
