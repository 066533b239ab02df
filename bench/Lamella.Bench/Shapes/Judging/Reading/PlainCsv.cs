using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>Reads a CSV file whose cells have no line breaks.</summary>
internal static class PlainCsv
{
    /// <returns>Each row's cells by column.</returns>
    public static List<OrderedDictionary<string, string>> Read(string file)
    {
        var lines = File.ReadLines(file).Select(Split).ToList();
        return [.. lines.Skip(1).Select(cells => new OrderedDictionary<string, string>(lines[0].Zip(cells, KeyValuePair.Create)))];
    }

    private static List<string> Split(string line) =>
        [.. Regex.Matches(line, "(?<=^|,)(?:(?:\"[^\"]*\")+|[^,]*)").Select(cell => cell.Value.Trim('"'))];
}
