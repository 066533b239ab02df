using System.Text.Json.Nodes;

namespace Lamella.Protocols;

/// <summary>A pilot's column matches, as a map for a question.</summary>
/// <param name="Folder">The folder to which its paths are relative.</param>
internal sealed record PilotMap(string Text, string Folder)
{
    public const string ProtocolName = "study.yaml", StoreName = "store";

    /// <summary>Gets whether a folder has a protocol, with maps beside it.</summary>
    public static bool IsPilot(string folder) => File.Exists(Path.Combine(folder, ProtocolName))
        && Directory.Exists(Path.Combine(folder, Path.GetFileNameWithoutExtension(ProtocolName)));

    /// <param name="pilot">The full path of the pilot's folder.</param>
    /// <param name="roots">The folders in which its table may be, the most likely first.</param>
    /// <exception cref="LamellaException">The pilot's protocol, map or table is missing or invalid.</exception>
    public static PilotMap Read(string pilot, StudyQuestion question, SiteId site, IReadOnlyList<string> roots)
    {
        var study = Path.Combine(pilot, ProtocolName);
        var protocol = PilotQuestion.ReadProtocol(SourceFile.ReadText(study, "pilot's protocol"), study);
        var own = protocol.Sites is [var only] ? only.Id : site;
        if (protocol.Sites.All(hospital => hospital.Id != own))
        {
            throw new LamellaException(ErrorCodes.UsageWrong, $"The pilot's table has several hospitals, and none is called '{site}'.",
                "Match a table with only this hospital's patients. It can use the pilot's features.");
        }

        var file = Path.Combine(pilot, SiteMapLocator.Beside(protocol.Study, own));
        var text = MapReader.TextOf(file);
        var table = MapReader.ParseOrThrow(text, file).Tables[0].File;

        var map = MapSchema.Root.Json(DocumentReader.Read(text, file, new FaultList())!).AsObject();
        AddMissingMarks(map, protocol);
        KeepVariables(map, [.. question.Dictionary.Select(variable => variable.Name), Stains.Column]);

        var root = roots.FirstOrDefault(folder => File.Exists(Path.Combine(folder, table))) ?? roots[0];
        foreach (var entry in map["tables"]!.AsArray())
            Locate(entry!, "file", root);
        if (FindStore(pilot) is null)
        {
            Locate(map, "bags", root);
            Locate(map["slides"], "file", root);
        }

        return new PilotMap(map.ToJsonString(), root);
    }

    /// <summary>Finds a pilot's store; null if it has read a folder of features.</summary>
    public static string? FindStore(string pilot)
    {
        var store = Path.Combine(pilot, StoreName);
        return Directory.Exists(store) ? store : null;
    }

    /// <summary>The draft has the table's marks for missing values in its dictionary, and the question has not.</summary>
    private static void AddMissingMarks(JsonObject map, StudyProtocol protocol)
    {
        foreach (var variable in protocol.Dictionary.Where(variable => !variable.Missing.IsEmpty))
        {
            var byVariable = map["missingIn"] ??= new JsonObject();
            var marks = byVariable[variable.Name] ??= new JsonArray();
            foreach (var mark in variable.Missing)
                marks.AsArray().Add((JsonNode)mark);
        }
    }

    /// <summary>A map may name only the variables of its question.</summary>
    private static void KeepVariables(JsonObject map, HashSet<string> names)
    {
        foreach (var section in DraftEdits.KeysByVariable.Select(key => map[key]).OfType<JsonObject>())
        {
            foreach (var other in section.Select(entry => entry.Key).Except(names).ToList())
                section.Remove(other);
        }

        foreach (var list in new[] { map["absent"], map["confirmed"] }.OfType<JsonArray>())
            list.RemoveAll(name => !names.Contains((string)name!));
    }

    /// <summary>Keeps a path that exists. A file that was copied into a hospital's data folder has lost the folders above it.</summary>
    private static void Locate(JsonNode? entry, string key, string root)
    {
        if ((string?)entry?[key] is not { } path)
            return;

        var parts = path.Split('/');
        var endings = Enumerable.Range(0, parts.Length).Select(first => string.Join('/', parts[first..]));
        entry[key] = endings.FirstOrDefault(ending => Path.Exists(Path.Combine(root, ending)))
            ?? throw new LamellaException(ErrorCodes.FileMissing, $"The pilot has read '{parts[^1]}', which is missing.",
                $"Put it into '{root}'.");
    }
}
