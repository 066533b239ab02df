using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>Writes paths and names into printed commands, so that these work when pasted.</summary>
internal static partial class ShellWord
{
    /// <summary>Quotes an argument if a shell would split or change it.</summary>
    public static string Quote(string word) =>
        Plain().IsMatch(word) ? word : OperatingSystem.IsWindows() ? $"\"{word}\"" : $"'{word.Replace("'", "'\\''")}'";

    [GeneratedRegex(@"^[\p{L}\p{N}_./:=,@%+-]+\z")]
    private static partial Regex Plain();
}
