using System.Text.Json.Nodes;

namespace Lamella.Protocols.Tests;

/// <summary>Walks the schema of protocols, and finds for each key the settings that a draft accepts.</summary>
internal sealed class SettingSamples(string draft)
{
    /// <summary>The element that stands for all, in each list whose elements a setting can address.</summary>
    private static readonly Dictionary<string, string[]> Elements = new()
    {
        ["sites"] = ["cedar"],
        ["dictionary"] = ["age", "relapse"],
        ["models"] = ["regression", "network"],
        ["strategies"] = ["0"],
    };

    /// <summary>Values that the schema cannot give, because they name the study's variables or have a form of their own.</summary>
    private static readonly Dictionary<string, string[]> Values = new()
    {
        ["adjustFor"] = ["[age]"],
        ["blocks"] = ["[{pool: mean}]", "[{linear: 0}]"],
        ["classes"] = ["[no, yes]"],
        ["clinical"] = ["[age]", "[age, remarks]"],
        ["codes"] = ["[yes, no]"],
        ["event"] = ["death"],
        ["hostile"] = ["1"],
        ["include"] = ["[{variable: age, min: 50, max: 70}]", "[{variable: relapse, codes: [no]}]"],
        ["keep"] = ["1"],
        ["maxParameters"] = ["10000000"],
        ["outcome"] = ["response", "relapse", "days"],
        ["positive"] = ["no"],
        ["primary"] = ["network"],
        ["settings"] = ["[training.rounds=3]"],
        ["subgroups"] = ["[{variable: age, cuts: [50]}]"],
        ["tileCategories"] = ["[tumour, stroma, fat]"],
        ["time"] = ["days"],
        ["updates"] = [new string('a', 12)],
    };

    /// <summary>Settings that other keys depend on. The first with which a key is accepted comes before it.</summary>
    private static readonly string[][] Preparations =
    [
        [],
        ["inputs.bags.contractSha256=null"],
        ["task={kind: regression, outcome: days}", "analyses={version: 2}"],
        ["models.network.model={blocks: [{pool: mean}, {linear: 0}]}"],
        ["models.network.model={head: deepmil}"],
        ["models.network.model={head: chowder}"],
        ["models.network.model={head: transformer}"],
        ["models.network.model={head: transmil}"],
        ["split={kind: seeded, testShare: 0.3}", "models.regression.strategy.chooseRidge=false"],
        ["split={kind: seeded, testShare: 0.3}", "secureAggregation=null"],
        ["split={kind: seeded, testShare: 0.3}", "secureAggregation=null", "analyses=null", "strategies=[{kind: fedavg}]",
            "training.optimiser.kind=sgd"],
        ["split={kind: seeded, testShare: 0.3}", "secureAggregation=null", "analyses=null", "strategies=[{kind: fedavg}]",
            "sites=[{id: a}, {id: b}, {id: c}, {id: d}, {id: e}]"],
    ];

    public IEnumerable<string[]> List() => ListKeys(StudySchema.Root.Schema(), prefix: "", parent: null);

    private static IEnumerable<JsonNode> ListShapes(JsonNode schema) => schema["anyOf"]?.AsArray().OfType<JsonNode>() ?? [schema];

    private static IEnumerable<string> ListValues(string key, JsonNode shape)
    {
        if (Values.TryGetValue(key, out var own))
            return own;
        if (shape["enum"] is JsonArray choices)
            return choices.Select(choice => choice!.ToString());

        return shape["type"]?.ToString() switch
        {
            "boolean" => ["true", "false"],
            "integer" => [Clamp(4, shape)],
            "number" => [Clamp(0.2, shape)],
            "array" => [WriteList(shape)],
            "object" => [WriteGroup(shape)],
            _ => [shape["pattern"]?.ToString().Contains("{64}") is true ? new string('a', 64) : "cedar"],
        };
    }

    private static string Clamp(double value, JsonNode shape)
    {
        double? Read(string bound) => shape[bound] is { } number ? double.Parse(number.ToString()) : null;
        var min = Read("minimum") ?? (Read("exclusiveMinimum") + value) ?? value;
        return Math.Min(Math.Max(value, min), Read("maximum") ?? double.MaxValue).ToString();
    }

    private static string WriteValue(string key, JsonNode schema) => ListValues(key, ListShapes(schema).First()).First();

    private static string WriteList(JsonNode shape)
    {
        var count = Math.Max(1, (int?)shape["minItems"] ?? 1);
        return $"[{string.Join(", ", Enumerable.Repeat(WriteValue("", shape["items"]!), count))}]";
    }

    /// <summary>Writes a group with only its required keys.</summary>
    private static string WriteGroup(JsonNode shape)
    {
        var required = shape["required"]?.AsArray().Select(key => key!.ToString()) ?? [];
        var entries = required.Select(key => $"{key}: {WriteValue(key, shape["properties"]![key]!)}");
        return $"{{{string.Join(", ", entries)}}}";
    }

    /// <param name="parent">The setting that creates the group, in case the draft lacks it or has another kind.</param>
    private IEnumerable<string[]> ListKeys(JsonNode group, string prefix, string? parent) =>
        group["properties"]!.AsObject().SelectMany(key => ListSettings(prefix + key.Key, key.Value!, parent));

    private List<string[]> ListSettings(string path, JsonNode schema, string? parent)
    {
        var found = new List<string[]?>();
        if (Accepts([$"{path}=null"]) && draft.Contains($"{path.Split('.')[^1]}:"))
            found.Add([$"{path}=null"]);

        foreach (var shape in ListShapes(schema))
        {
            found.AddRange(ListValues(path.Split('.')[^1], shape).Select(value => Complete($"{path}={value}", parent)));
            if (shape["properties"] is not null)
                found.AddRange(ListKeys(shape, $"{path}.", $"{path}={WriteGroup(shape)}"));
        }

        foreach (var element in draft.Contains($"\n{path}:") ? Elements.GetValueOrDefault(path, []) : [])
            found.AddRange(ListSettings($"{path}.{element}", schema["items"]!, parent: null));
        return [.. found.OfType<string[]>()];
    }

    /// <returns>The setting behind those that it needs; null if the draft cannot take it.</returns>
    private string[]? Complete(string setting, string? parent)
    {
        string[][] endings = parent is null ? [[setting]] : [[setting], [parent, setting]];
        var attempts = Preparations.SelectMany(_ => endings, (preparation, ending) => preparation.Concat(ending).ToArray());
        return attempts.FirstOrDefault(Accepts);
    }

    private bool Accepts(string[] settings) => ProtocolReader.Read(draft, settings).Protocol is not null;
}
