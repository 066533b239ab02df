namespace Lamella.Protocols;

/// <summary>Reads each element of <c>models</c> as a protocol of its own, so that it is held to the same rules, and joins them.</summary>
internal static class SeveralModelsReader
{
    /// <summary>The places in a protocol with one model that belong to an element of <c>models</c>, and their keys there.</summary>
    private static readonly (string Path, string Key)[] OwnKeys =
        [("model", "model"), ("training", "training"), ("strategies", "strategy"), ("inputs.fusion", "fusion"),
            ("inputs.bags.pool", "pool")];

    /// <summary>Gets a command-line setting of <c>training</c> once for each model; any other as it is.</summary>
    public static IEnumerable<string> ForEachModel(DocumentNode root, string setting) =>
        root["models"] is { } models && setting.StartsWith("training.", StringComparison.Ordinal)
            ? models.Elements.Select((_, i) => $"models.{i}.{setting}") : [setting];

    /// <summary>Reads a study with <c>models</c>; null if there is any fault.</summary>
    public static StudyProtocol? Read(DocumentNode root, FaultList faults)
    {
        var elements = root["models"]!.Elements;
        CheckStudy(root, [.. elements.Select(e => e["name"]?.Text).OfType<string>()], faults);
        var protocols = elements.Select((element, i) => ReadModel(root, element, $"models[{i}]", faults)).OfType<StudyProtocol>().ToList();
        if (faults.Count > 0)
            return null;
        var inputs = StudyBuilder.Inputs(root);
        if ((inputs.Bags is not null && protocols.TrueForAll(p => p.Inputs.Bags is null))
            || (!inputs.Clinical.IsEmpty && protocols.TrueForAll(p => p.Inputs.Clinical.IsEmpty)))
            faults.Add(root["inputs"]!, "inputs", "No model reads some of these inputs.", "Allowed: inputs that at least one model reads.");
        return protocols[0] with
        {
            Inputs = inputs,
            Strategies = [.. protocols.Select(p => p.Strategies[0])],
            Primary = root["primary"]!.Text,
            Models = [.. protocols.Zip(elements, (p, element) => new StudyModel
            {
                Name = p.Strategies[0].Name,
                Reads = Enum.Parse<ModelInputs>(element["reads"]?.Text ?? "all", ignoreCase: true),
                Pool = p.Inputs.Bags?.Pool,
                Fusion = p.Inputs.Fusion,
                Model = p.Model,
                Training = p.Training,
            })],
        };
    }

    private static void CheckStudy(DocumentNode root, string[] names, FaultList faults)
    {
        StudyChecks.Unique(root["models"], "models", "The name", e => e["name"]?.Text, faults);
        if (names.Contains(StudyModels.ByValidation))
            faults.Add(root["models"]!, "models", $"'{StudyModels.ByValidation}' is a value of 'primary'.", "Allowed: another name.");
        foreach (var (path, key) in OwnKeys)
        {
            if (path.Split('.').Aggregate((DocumentNode?)root, (node, part) => node?[part]) is { } misplaced)
                faults.Add(misplaced, path, $"Each model has its own {key}.", $"Allowed: models.{names.LastOrDefault("NAME")}.{key}");
        }

        if (root["start"] is { } start)
            faults.Add(start, "start", "'start' is for a study with one model.", "Allowed: start, or models, not both.");

        var (primary, named) = (root["primary"], string.Join(", ", names));
        if (primary?.Text == StudyModels.ByValidation)
        {
            if (root["split"]?["validationShare"] is null)
                faults.Add(primary, "primary", "There are no validation patients to choose.",
                    $"Allowed: with split.validationShare; or {named}.");
        }
        else if (primary?.Text != StudyModels.ByResult && !names.Contains(primary?.Text))
        {
            faults.Add(primary ?? root["models"]!, "primary", "'primary' must say beforehand which model answers the study.",
                $"Allowed: {named} or {StudyModels.ByValidation}.");
        }
    }

    private static StudyProtocol? ReadModel(DocumentNode root, DocumentNode element, string path, FaultList faults)
    {
        if (faults.Touches(path) || root["inputs"] is not { Kind: NodeKind.Map } inputs)
            return null;
        if (element["strategy"]!["name"] is { } name)
            faults.Add(name, $"{path}.strategy.name", "The strategy has the name of its model.", "Allowed: without name.");
        var bags = element["reads"]?.Text == "clinical" ? null : inputs["bags"];
        if (bags is null && element["pool"] is { } pool)
            faults.Add(pool, $"{path}.pool", "The model reads no tiles to pool.", "Allowed: with bags only.");
        if (element["reads"]?.Text == "bags")
            inputs = With(inputs, ("clinical", null), ("standardise", null), ("smallestGroup", null));
        var strategies = new DocumentNode { Kind = NodeKind.List, Line = element.Line };
        strategies.Elements.Add(With(element["strategy"]!, ("name", element["name"])));
        var single = With(root, ("models", null), ("primary", null), ("start", null), ("model", element["model"]),
            ("training", element["training"]), ("strategies", strategies),
            ("inputs", With(inputs, ("bags", bags is null ? null : With(bags, ("pool", element["pool"]))), ("fusion", element["fusion"]))));

        var own = new FaultList { AcceptsRetired = faults.AcceptsRetired };
        StudySchema.Root.Check(single, "", own);
        var protocol = ProtocolReader.ReadOneModel(single, own);
        foreach (var fault in own.Sorted())
            faults.Add(fault.Line, Relocate(fault.Path.Replace("strategies[0]", "strategies"), path), fault.Wrong, fault.Allowed);
        return protocol;
    }

    private static string Relocate(string path, string element) => OwnKeys.Where(own => path.StartsWith(own.Path, StringComparison.Ordinal))
        .Select(own => $"{element}.{own.Key}{path[own.Path.Length..]}").FirstOrDefault(path);

    /// <summary>Copies a map with other values; null removes a key.</summary>
    private static DocumentNode With(DocumentNode map, params (string Key, DocumentNode? Value)[] changes)
    {
        var copy = new DocumentNode { Kind = NodeKind.Map, Line = map.Line };
        copy.Entries.AddRange(map.Entries.Where(e => changes.All(c => c.Key != e.Key)));
        copy.Entries.AddRange(changes.Where(c => c.Value is not null).Select(c => new DocumentEntry(c.Key, c.Value!.Line, c.Value)));
        return copy;
    }
}
