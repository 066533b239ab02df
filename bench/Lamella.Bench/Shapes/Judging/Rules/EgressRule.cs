using System.Text.Json.Nodes;

namespace Lamella.Bench;

/// <summary>A hospital's egress log has the kinds of messages that its dossier declares, and no more or larger ones.</summary>
internal sealed class EgressRule : IShapeRule
{
    public IEnumerable<string> Judge(StudyTrail trail)
    {
        if (!Directory.Exists(trail.Audits) || trail.ReadResults() is not { } results)
            return [];

        return results.Trains.Keys.SelectMany(hospital => Judge(Path.Combine(trail.Audits, hospital)));
    }

    private static IEnumerable<string> Judge(string folder)
    {
        var dossier = JsonNode.Parse(File.ReadAllText(Path.Combine(folder, "dossier.json")))!;
        var maxBytes = dossier["messages"]!.AsArray().ToDictionary(kind => $"{kind!["name"]}", kind => (long)kind!["mostBytes"]!);
        var statements = dossier["statements"]!.AsArray().Select(kind => $"{kind!["name"]}".Replace("-", "")).ToList();
        var log = File.ReadLines(Path.Combine(folder, "egress.log")).Select(line => JsonNode.Parse(line)!).ToList();
        foreach (var entry in log)
        {
            var kind = $"{entry["kind"]}";
            var subject = $"{entry["about"]}".Split(' ')[0];
            if (!maxBytes.TryGetValue(kind, out var max))
                yield return $"The dossier does not declare the message '{kind}'.";
            else if ((long)entry["bytes"]! > max * (long)entry["count"]!)
                yield return $"A message '{kind}' has more than the declared {max} bytes.";
            if (kind == "statement" && !statements.Contains(subject, StringComparer.OrdinalIgnoreCase))
                yield return $"The dossier does not declare the statement '{subject}'.";
        }

        var updates = log.Where(entry => $"{entry["kind"]}" == "update").DistinctBy(entry => $"{entry["about"]}").ToList();
        var volume = dossier["volume"]!;
        if (updates.Count > (long)volume["updates"]! || updates.Sum(entry => (long)entry["bytes"]!) > (long)volume["bytesUp"]!)
            yield return $"The {updates.Count} updates exceed the declared number or volume.";

        // A hospital that only tests sends its totals as masked updates.
        if (updates.Count == 0)
            yield return "A hospital has logged no update.";
    }
}
