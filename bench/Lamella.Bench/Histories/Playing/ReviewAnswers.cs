using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>Answers a tissue review, as the readers' page would save it.</summary>
internal static class ReviewAnswers
{
    /// <exception cref="HistoryException">The study has no review.</exception>
    public static void Write(string review, string reader, string file)
    {
        var script = Path.Combine(review, "readers", "tiles.js");
        if (!File.Exists(script))
            throw new HistoryException(HistoryError.MissingFile, $"There is no {script}.");

        var reading = Regex.Match(File.ReadAllText(script), "\"reading\":\"([0-9a-f]+)\"").Groups[1].Value;
        var tiles = JsonNode.Parse(File.ReadAllText(Path.Combine(review, "key.json")))!["tiles"]!.AsArray();
        var answers = new JsonObject
        {
            ["reading"] = reading,
            ["reader"] = reader,
            ["answers"] = new JsonArray([.. Enumerable.Range(0, tiles.Count).Select(tile => JsonValue.Create(tile % 3))]),
        };
        File.WriteAllText(file, answers.ToJsonString());
    }
}
