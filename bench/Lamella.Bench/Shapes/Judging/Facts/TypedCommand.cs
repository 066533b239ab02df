using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>A command that the made-up user typed, and how it ended.</summary>
internal sealed record TypedCommand(string Line, int Exit, string Output)
{
    /// <summary>Gets whether it ended neither well (0) nor with an error that the user can correct (1).</summary>
    public bool HasCrashed => Exit is not (0 or 1);

    /// <summary>Gets the output from its first error on, in one short line.</summary>
    public string Error
    {
        get
        {
            var start = Regex.Match(Output, @"REFUSED|LML\d+|System\.\w+").Index;
            var text = Regex.Replace(Output[start..], @"(\s+at System\..*|\s)+", " ");
            return text[..Math.Min(text.Length, 400)];
        }
    }

    public bool Is(string verb) => Line.StartsWith(verb, StringComparison.Ordinal);
}
