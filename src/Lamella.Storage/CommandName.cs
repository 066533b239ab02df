using System.Text.RegularExpressions;

namespace Lamella.Storage;

/// <summary>
/// Gets the command that starts this program. Messages say <c>./lamella</c>, as in a checkout. An installed bundle sets
/// <c>LAMELLA_COMMAND</c>, and the .NET tool runs as <c>lamella</c>; messages use that instead, so that commands work when pasted.
/// </summary>
internal static partial class CommandName
{
    internal const string InCheckout = "./lamella", Variable = "LAMELLA_COMMAND";

    private const string Tool = "lamella";

    public static string Current => Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } set ? set
        : Path.GetFileNameWithoutExtension(Environment.ProcessPath) == Tool ? Tool : InCheckout;

    /// <summary>Replaces the name <c>./lamella</c> in a text.</summary>
    /// <param name="name">The new name; null: the one of this installation.</param>
    public static string Rename(string text, string? name = null) => Called().Replace(text, name ?? Current);

    /// <summary>Matches the name as a whole word, not as the start of a path.</summary>
    [GeneratedRegex(@"(?<![\w./-])\./lamella(?![\w./-])")]
    private static partial Regex Called();
}
