using System.Net;
using System.Text.RegularExpressions;

namespace Lamella.Consoles.Tests;

/// <summary>Finds options and commands in the prose of a page. What is set as code is meant for a terminal.</summary>
internal static partial class TerminalWords
{
    /// <summary>Checks a page of a console, or a slide report. A study's report and dossier are files for every reader.</summary>
    public static void RequireNone(string markup)
    {
        if (markup.Contains("id=\"menu\"") || markup.Contains("class=\"narrow\"") || markup.Contains("Slide quality report"))
            Assert.Empty(Find(markup));
    }

    public static IEnumerable<string> Find(string markup) =>
        Word().Matches(WebUtility.HtmlDecode(Code().Replace(markup, ""))).Select(found => found.Value);

    [GeneratedRegex(@"<(code|pre|textarea|style)\b.*?</\1>", RegexOptions.Singleline)]
    private static partial Regex Code();

    [GeneratedRegex(@"((?<=[ >']|(?<!var)\()--[a-z]{2}|(?<=[ >']|\./)lamella [a-z]).{0,60}")]
    private static partial Regex Word();
}
