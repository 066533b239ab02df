namespace Lamella.Protocols;

/// <summary>Counts the codes among some cells. Spellings of one code count together.</summary>
internal static class CodeCounts
{
    /// <summary>Lists the codes, the most frequent first.</summary>
    public static List<(string Code, int Count)> List(IEnumerable<string> cells) =>
        [.. cells.GroupBy(CodeNormaliser.KeyOf).Select(same => (same.First(), Count: same.Count())).OrderByDescending(code => code.Count)];

    /// <summary>Gets a text such as <c>SD (41), PD (12)</c>.</summary>
    public static string Describe(IEnumerable<string> cells) =>
        string.Join(", ", List(cells).Select(code => $"{YamlText.OneLine(code.Code)} ({code.Count})"));
}
