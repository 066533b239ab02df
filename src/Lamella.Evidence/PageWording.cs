using System.Text.RegularExpressions;

namespace Lamella.Evidence;

/// <summary>
/// Words a message for a console, where people have fields instead of options and commands. It works on the finished text, because workers
/// and stores keep their messages as text.
/// </summary>
internal static partial class PageWording
{
    /// <summary>The labels of the fields that stand for options.</summary>
    public const string PatientColumn = "Column with the patient's id", SlideColumn = "Column with the slide's file",
        Resolution = "Micrometres per pixel", StoreName = "Name of the result", Network = "Network on the slides";

    /// <summary>Patterns for a terminal's words, and what a page says instead. They apply in this order.</summary>
    private static readonly (Regex Terminal, string Page)[] Phrases =
    [
        Phrase("""add (--slide-column|--id) "[^"]*"(?=,|$)""", "choose it under $1"),
        Phrase("remove (--slide-column)", "choose none under $1"),
        Phrase(@"Name the column(?: of slides)? \((--patient-column|--slide-column)\)", "Choose it under $1"),
        Phrase("Name (the column with the slides' file names) with (--slide-column)(.*?) with (--id)", "Choose $1 under $2$3 under $4"),
        Phrase("--slide-column", $"“{SlideColumn}”"),
        Phrase(@"--patient-column|--id\b", $"“{PatientColumn}”"),
        Phrase("with --mpp or in a table of overrides", $"under “{Resolution}”"),
        Phrase("--mpp and overrides set", "the resolution that was entered sets"),
        Phrase(@"(so|instead of) --mpp\b", "$1 the entered resolution"),
        Phrase("Choose (another folder|a folder|an empty folder or a store) with --out", $"Enter another name under “{StoreName}”"),
        Phrase("(Exclude it|exclude the other) with --overrides", "$1 by removing it from the folder or the table"),
        Phrase("exclude the identifier with --overrides", "remove the identifier from the table"),
        Phrase("add --regions FOLDER", "upload it under “Check the slides”"),
        Phrase("with --include or the map's 'where'", "with 'where' in the further lines of the matching"),
        Phrase("repeat 'slides extract'", "repeat the extraction"),
        Phrase(" with 'study new'", ""),
        Phrase("--external names every hospital that could train", "Every hospital that could train only tests the model"),
        Phrase("--external names", "The choice of hospitals names"),
        Phrase("--head linear", $"“none” under “{Network}”"),
        Phrase(@" \(--[a-z-]+\)", ""),
    ];

    /// <summary>Gets whether a text has an option or a command.</summary>
    public static bool NeedsTerminal(string text) => TerminalWord().IsMatch(text);

    /// <summary>Replaces the options that have a field.</summary>
    public static string NameFields(string text)
    {
        if (!NeedsTerminal(text))
            return text;
        return Phrases.Aggregate(text, (worded, phrase) => phrase.Terminal.Replace(worded, phrase.Page));
    }

    /// <summary>Names the fields, and leaves out what only a terminal can do. The advice that leads up to a command stays.</summary>
    public static string Reword(string text)
    {
        var named = NameFields(text);
        if (!NeedsTerminal(named))
            return named;
        var sentences = EndOfSentence().Split(CommandInBrackets().Replace(named, ""));
        return string.Join(' ', sentences.Select(Shorten).Where(sentence => !NeedsTerminal(sentence)));
    }

    private static string Shorten(string sentence) => AdviceBeforeCommand().Replace(sentence, "$1.");

    private static (Regex, string) Phrase(string pattern, string page) => (new Regex(pattern), page);

    [GeneratedRegex(@"(?<![\w-])--[a-z]{2}|(?<![\w/-])(\./)?lamella [a-z]|'(site|study|slides|coordinator|encoder) "
        + "(join|init|new|check|fetch|extract|explain|evaluate)'")]
    private static partial Regex TerminalWord();

    [GeneratedRegex(@"(?<=\.) (?=[A-Z'])")]
    private static partial Regex EndOfSentence();

    [GeneratedRegex(@" \([^()]*\./lamella [^()]*\)")]
    private static partial Regex CommandInBrackets();

    /// <summary>Matches advice that is a sentence without its command, which "To add one" is not.</summary>
    [GeneratedRegex(@"^(?!To [^,]*:)(.+?)(?:, then run| and ask them to run)?: \./lamella .*", RegexOptions.Singleline)]
    private static partial Regex AdviceBeforeCommand();
}
