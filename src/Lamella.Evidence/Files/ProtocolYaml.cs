using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Lamella.Evidence;

/// <summary>
/// Writes a protocol as YAML with every setting, including overrides and defaults. The file reads back as the same study, with the same
/// hash.
/// </summary>
internal static partial class ProtocolYaml
{
    /// <summary>Name of the protocol in the output folder.</summary>
    public const string FileName = "protocol.yaml";

    private const int MaxWidth = 120;

    private static readonly JsonSerializerOptions Options =
        new() { PropertyNamingPolicy = JsonNamingPolicy.CamelCase, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull };

    /// <summary>Keys that come first, in this order; the others follow by name.</summary>
    private static readonly string[] Order = [
        "kind", "id", "name", "names", "head", "study", "title", "question", "caution", "seeds", "sites", "oneComputer", "dictionary",
        "variable", "include", "stain", "task", "inputs", "split", "model", "start", "training", "strategies", "models", "primary",
        "baselines"];

    /// <summary>Gets the text of the file.</summary>
    /// <param name="seeds">The seeds that were run. They may differ from the protocol's.</param>
    public static string Write(StudyProtocol protocol, ImmutableArray<ulong> seeds)
    {
        var root = JsonNode.Parse(ProtocolEncoding.Encode(protocol))!.AsObject();
        root["dictionary"] = Dictionary(root["dictionary"]!.AsArray());
        root["model"] = Model(protocol.Model, root["model"]!.AsObject());
        if (protocol.Inputs.Clinical.Length > 1 && protocol.Inputs.Clinical.SequenceEqual(Predictors(protocol)))
            root["inputs"]!["clinical"] = "all";
        var task = root["task"]!.AsObject();
        task.Remove("outputs");
        task.Remove("typicalTime");
        task.Remove("outcomeVariables");
        if (protocol.Task is BinaryTask { AlsoPositive: { } others } binary)
        {
            task["positive"] = new JsonArray([.. others.Prepend(binary.Positive).Select(c => (JsonNode)c)]);
            task.Remove("alsoPositive");
        }

        JsonNode[] trainings = [root["training"]!, .. (root["models"]?.AsArray() ?? []).Select(m => m!["training"]!)];
        JsonNode?[] trained = [.. trainings, root["baselines"], .. root["strategies"]!.AsArray()];
        foreach (var optimiser in trained.Select(part => part!["optimiser"]).OfType<JsonObject>())
        {
            foreach (var foreign in (string?)optimiser["kind"] == "sgd" ? new[] { "beta1", "beta2", "epsilon" } : ["momentum"])
                optimiser.Remove(foreign);
        }

        foreach (var training in trainings)
        {
            RemoveZero(training, "roundSteps");
            RemoveZero(training, "roundEpochs");
            RemoveZero(training["earlyStopping"], "share");
        }

        if (root["secureAggregation"] is JsonObject masks && masks.Remove("blur", out var perturbs))
            masks["perturbation"] = perturbs;
        foreach (var privacy in new[] { root["privacy"], root["externalPrivacy"] }.Where(node => (int?)node?["sharedBy"] == 1))
            privacy!.AsObject().Remove("sharedBy");

        if (protocol.Models is { } models)
            MoveIntoModels(root, models);
        var text = new StringBuilder($"{ProtocolEncoding.StoredHeading}{ProtocolEncoding.Hash(protocol)}\n");
        if (!seeds.SequenceEqual(protocol.Seeds))
            text.Append($"# Run with these seeds instead: {string.Join(", ", seeds)}\n");
        foreach (var (key, value) in Entries(root))
            Append(text, $"{key}:", value!, "");
        return text.ToString();
    }

    private static void RemoveZero(JsonNode? section, string key)
    {
        if ((double?)section?[key] == 0)
            section!.AsObject().Remove(key);
    }

    /// <summary>Gives each of several models its head and strategy, as files have them.</summary>
    private static void MoveIntoModels(JsonObject root, ImmutableArray<StudyModel> models)
    {
        foreach (var (model, node, strategy) in models.Zip(root["models"]!.AsArray(), root["strategies"]!.AsArray()))
        {
            strategy!.AsObject().Remove("name");
            (node!["model"], node["strategy"]) = (Model(model.Model, node["model"]!.AsObject()), strategy.DeepClone());
        }

        (root["model"], root["training"], root["strategies"], root["inputs"]!["fusion"]) = (null, null, null, null);
    }

    /// <summary>Gets the variables that <c>clinical: all</c> stands for.</summary>
    private static IEnumerable<string> Predictors(StudyProtocol protocol) => protocol.Dictionary
        .Where(v => v.Type != VariableType.Text && v.KnownAt == KnownAt.Diagnosis && !protocol.Task.OutcomeVariables.Contains(v.Name))
        .Select(v => v.Name);

    /// <summary>Joins consecutive variables that differ only in their names.</summary>
    private static JsonArray Dictionary(JsonArray variables)
    {
        var joined = new JsonArray();
        var (last, names) = ("", new JsonArray());
        foreach (var variable in variables.Select(v => v!.DeepClone().AsObject()))
        {
            var name = variable["name"]!.DeepClone();
            variable.Remove("name");
            if (variable.ToJsonString() is var rest && rest != last)
            {
                (last, names) = (rest, []);
                variable["names"] = names;
                joined.Add(variable);
            }

            names.Add(name);
        }

        foreach (var single in joined.Select(v => v!.AsObject()).Where(v => v["names"]!.AsArray().Count == 1))
        {
            single["name"] = single["names"]![0]!.DeepClone();
            single.Remove("names");
        }

        return joined;
    }

    /// <summary>A named head has its options in files; a composed one its blocks, each under its kind.</summary>
    private static JsonObject Model(ModelSpec spec, JsonObject model)
    {
        if (HeadPresets.Names.Contains(spec.Head))
        {
            var options = JsonSerializer.SerializeToNode(OptionsOf(spec), Options)!.AsObject();
            foreach (var option in HeadPresets.OptionsOf(spec.Head).Select(JsonNamingPolicy.CamelCase.ConvertName))
            {
                if (options[option] is { } value)
                    model[option] = value.DeepClone();
            }

            model.Remove("blocks");
            model.Remove("endsInBlocks");
            return model;
        }

        model.Remove("head");
        model["blocks"] = new JsonArray([.. model["blocks"]!.AsArray().Select(block =>
        {
            var settings = block!.DeepClone().AsObject();
            settings.Remove("kind");
            return (JsonNode)new JsonObject { [(string)block["kind"]!] = settings };
        })]);
        return model;
    }

    private static HeadOptions OptionsOf(ModelSpec spec)
    {
        var linear = spec.Blocks.OfType<LinearBlock>().ToList();
        var gated = spec.Blocks.OfType<GatedAttentionBlock>().FirstOrDefault();
        var extremes = spec.Blocks.OfType<TopBottomBlock>().FirstOrDefault();
        var (own, nystrom) = (spec.Blocks.OfType<SelfAttentionBlock>().ToList(), spec.Blocks.OfType<NystromAttentionBlock>().ToList());
        return new HeadOptions
        {
            Width = linear.Find(b => b.Name is "tile1" or "embed")?.Out,
            Hidden = [.. linear.Where(b => HiddenLayer().IsMatch(b.Name)).Select(b => b.Out)],
            Attention = gated?.Hidden,
            Gated = gated?.Gated,
            Leaky = spec.Blocks.Any(block => block is ActivationBlock { Function: ActivationKind.LeakyRelu }) ? true : null,
            Top = extremes?.Top,
            Bottom = extremes?.Bottom,
            Layers = own.Count + nystrom.Count,
            Heads = own.FirstOrDefault()?.Heads ?? nystrom.FirstOrDefault()?.Heads,
            FeedForward = spec.Blocks.OfType<FeedForwardBlock>().FirstOrDefault()?.Hidden,
            Landmarks = nystrom.FirstOrDefault()?.Landmarks,
            Dropout = spec.Blocks.OfType<DropoutBlock>().FirstOrDefault()?.Rate ?? own.FirstOrDefault()?.Dropout ?? 0,
        };
    }

    /// <summary>Appends a value after its key or dash: on the same line if it fits, else one line for each part.</summary>
    private static void Append(StringBuilder text, string start, JsonNode value, string indent)
    {
        var inner = indent + (start.StartsWith("- ", StringComparison.Ordinal) ? "    " : "  ");
        if (indent.Length + start.Length + 1 + Flow(value).Length <= MaxWidth || value is JsonValue)
        {
            text.Append($"{indent}{start} {Flow(value)}\n");
        }
        else if (value is JsonObject map)
        {
            // The first key of an element stands beside its dash.
            text.Append(start == "-" ? "" : $"{indent}{start}\n");
            foreach (var (i, (key, part)) in Entries(map).Index())
                Append(text, start == "-" && i == 0 ? $"- {key}:" : $"{key}:", part!, start == "-" && i == 0 ? indent : inner);
        }
        else if (value.AsArray().Any(v => v is not JsonValue))
        {
            text.Append($"{indent}{start}\n");
            foreach (var item in value.AsArray())
                Append(text, "-", item!, inner);
        }
        else
        {
            text.Append($"{indent}{start} [");
            var width = MaxWidth;
            foreach (var (i, item) in value.AsArray().Select(v => Flow(v!)).Index())
            {
                width += item.Length + 2;
                text.Append(i == 0 ? "" : ",").Append(width > MaxWidth ? $"\n{inner}  " : " ").Append(item);
                width = width > MaxWidth ? inner.Length + 2 + item.Length : width;
            }

            text.Append($"\n{inner}]\n");
        }
    }

    private static string Flow(JsonNode node) => node switch
    {
        JsonObject map => $"{{{string.Join(", ", Entries(map).Select(e => $"{e.Key}: {Flow(e.Value!)}"))}}}",
        JsonArray list => $"[{string.Join(", ", list.Select(v => Flow(v!)))}]",
        _ when node.GetValueKind() == JsonValueKind.String => Scalar((string)node!),
        _ => node.ToJsonString(),
    };

    /// <summary>
    /// Gets the entries that say something, in reading order. Files leave out empty texts and lists, unless that changes the study.
    /// </summary>
    private static IEnumerable<KeyValuePair<string, JsonNode?>> Entries(JsonObject map) => map
        .Where(e => e.Value is not null && (e.Key is "hidden" or "adjustFor" or "leaveOut"
            || e.Value.ToJsonString() is not ("[]" or "\"\"")))
        .OrderBy(e => Array.IndexOf(Order, e.Key) is var at and >= 0 ? at : Order.Length).ThenBy(e => e.Key, StringComparer.Ordinal);

    private static string Scalar(string text) => Plain().IsMatch(text) && !Ambiguous().IsMatch(text)
        ? text : $"\"{string.Concat(text.Select(Escape))}\"";

    private static string Escape(char c) =>
        c is '"' or '\\' ? $"\\{c}" : char.IsControl(c) || c is '\u2028' or '\u2029' or '\uFEFF' ? $"\\u{(int)c:x4}" : c.ToString();

    [GeneratedRegex(@"^(hidden|slide|classifier)\d+$")]
    private static partial Regex HiddenLayer();

    [GeneratedRegex(@"^[A-Za-z0-9_]([A-Za-z0-9_.+/ -]*[A-Za-z0-9_.+/-])?\z")]
    private static partial Regex Plain();

    /// <summary>Other readers take these for numbers, dates or flags.</summary>
    [GeneratedRegex(@"^([0-9].*|true|false|yes|no|on|off|y|n|null)\z", RegexOptions.IgnoreCase)]
    private static partial Regex Ambiguous();
}
