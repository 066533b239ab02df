using System.Text.RegularExpressions;

namespace Lamella.Web;

/// <summary>Rewrites a remedy for a person without a terminal.</summary>
internal static partial class PageRemedies
{
    /// <summary>What remedies say about commands and their options, and what pages say instead.</summary>
    private static readonly (string Command, string Page)[] Phrases =
    [
        ("Repeat the command, with all words in one pair of quotes", "Type all of them"),
        ("Repeat the command", "Try again"), ("repeat the command", "try again"),
        ("Run the command again", "Try again"), ("run the command again", "try again"),
        ("Add --patient-column with", "Enter the column with the patient's id,"),
        (" If all are named, draw tiles of more patients, with --patients.", ""),
    ];

    /// <param name="kind">The console whose pages replace commands; null for none.</param>
    public static string Rewrite(string remedy, ConsoleKind? kind) => CommandName.Rename(LastCommand().Replace(
        Phrases.Aggregate(remedy, (text, phrase) => text.Replace(phrase.Command, phrase.Page)),
        found => kind?.FindPage(found.Groups[1].Value, found.Groups[2].Value) is { } page ? $": open the page “{page}”." : found.Value));

    [GeneratedRegex(@": \./lamella ([a-z]+) ([a-z-]+) [^\n]*\z")]
    private static partial Regex LastCommand();
}
