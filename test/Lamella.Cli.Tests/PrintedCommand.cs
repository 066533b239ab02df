using System.CommandLine.Parsing;
using System.Text.RegularExpressions;

namespace Lamella.Cli.Tests;

/// <summary>A command that a page or a message shows its reader.</summary>
/// <param name="Place">File and line.</param>
/// <param name="Text">The command without the program's name.</param>
/// <param name="IsInText">Whether it stands in the running text of a page.</param>
internal sealed partial record PrintedCommand(string Place, string Text, bool IsInText)
{
    /// <summary>Commands of a page: in code spans, and in blocks without their comments.</summary>
    public static IEnumerable<PrintedCommand> OfPage(string file)
    {
        var isBlock = false;
        var (lines, text) = (File.ReadAllLines(file), "");
        for (var i = 0; i < lines.Length; i++)
        {
            if (lines[i].TrimStart().StartsWith("```", StringComparison.Ordinal))
            {
                isBlock = !isBlock;
                continue;
            }

            // A backslash at the end of a line goes on in the next.
            text += lines[i];
            if (isBlock && text.EndsWith('\\'))
            {
                text = text[..^1];
                continue;
            }

            var place = PlaceOf(file, i);
            IEnumerable<string> shown = isBlock ? [text]
                : CodeSpan().Matches(text).Select(m => m.Groups[1].Value).Where(s => InSpan().IsMatch(s));
            foreach (var one in shown.Where(s => !s.TrimStart().StartsWith('#')).SelectMany(s => Called().Matches(s))
                .Select(m => EndOfShell().Split(m.Groups[1].Value)[0]))
                yield return new PrintedCommand(place, one.Trim(), !isBlock);
            text = "";
        }
    }

    /// <summary>Commands in the texts of a source file; what is filled in at run time stands there as a placeholder.</summary>
    public static IEnumerable<PrintedCommand> OfSource(string file)
    {
        var lines = File.ReadAllLines(file);
        for (var i = 0; i < lines.Length; i++)
        {
            if (lines[i].TrimStart().StartsWith("//", StringComparison.Ordinal))
                continue;
            // A text may go on in the next lines.
            var text = lines[i];
            for (var next = i + 1; text.EndsWith('"') && next < lines.Length
                && Continued().Match(lines[next]) is { Success: true } more; next++)
                text = text[..^1] + lines[next][more.Length..];
            foreach (Match match in Called().Matches(text))
                yield return new PrintedCommand(PlaceOf(file, i), EndOfSentence().Split(Literal(match.Groups[1].Value))[0].Trim(),
                    IsInText: false);
        }
    }

    /// <summary>Its words, as a shell would pass them on.</summary>
    public IReadOnlyList<string> Words => [.. CommandLineParser.SplitCommandLine(Filled().Replace(Text, "1"))];

    private static string PlaceOf(string file, int line) => $"{Path.GetRelativePath(SharedData.RepositoryRoot, file)}:{line + 1}";

    /// <summary>A text literal up to its end, with a number for each interpolation.</summary>
    private static string Literal(string source)
    {
        var (text, depth) = (new StringBuilder(), 0);
        for (var i = 0; i < source.Length; i++)
        {
            var c = source[i];
            if (depth == 0 && c == '"')
                break;
            if (depth == 0 && c == '\\')
                text.Append(source[++i]);
            else if (c == '{' && depth++ == 0)
                text.Append('1');
            else if (c == '}')
                depth--;
            else if (depth == 0)
                text.Append(c);
        }

        return text.ToString();
    }

    /// <summary>What a shell fills in.</summary>
    [GeneratedRegex(@"\$(\([^)]*\)|[A-Za-z]+)")]
    private static partial Regex Filled();

    [GeneratedRegex(@"^ *\+ \$?""")]
    private static partial Regex Continued();

    [GeneratedRegex("`([^`]+)`")]
    private static partial Regex CodeSpan();

    [GeneratedRegex(@"^(\./)?lamella ")]
    private static partial Regex InSpan();

    /// <summary>The program's name as a word of its own, and what follows.</summary>
    [GeneratedRegex(@"(?<![\w/.\-]|-[a-z] )(?:\./)?lamella ((?:[a-z]).*)$")]
    private static partial Regex Called();

    [GeneratedRegex(@"\s+#|\s*[|;&]|\s+[12]?>|$")]
    private static partial Regex EndOfShell();

    /// <summary>A command ends with its sentence, at a bracket, quote or redirection, or where two spaces set a remark apart.</summary>
    [GeneratedRegex(@"(?<![\s.])[.,:](?:\s|$)|\s{2,}|\s\(|\s>|[;)']")]
    private static partial Regex EndOfSentence();
}
