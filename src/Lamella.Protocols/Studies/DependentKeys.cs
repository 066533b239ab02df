namespace Lamella.Protocols;

/// <summary>Adapts the keys that depend on a command-line setting, so that a script need not know which keys today's draft has.</summary>
internal static class DependentKeys
{
    /// <summary>The early stopping of the drafts of 0.4.0, of which scripts set single keys.</summary>
    private const string StoppingShare = "0.15", StoppingPatience = "5";

    /// <param name="root">A protocol to which the settings were applied.</param>
    public static void Adapt(DocumentNode root)
    {
        foreach (var owner in root["models"]?.Elements ?? [root])
        {
            if (owner["model"] is { } model)
                DropOptionsOfOtherHeads(model);
            if (owner["training"]?["earlyStopping"] is { Kind: NodeKind.Map, IsSetting: true } stopping)
                CompleteStopping(stopping, hasValidationSet: root["split"]?["validationShare"] is not null);
        }
    }

    private static void DropOptionsOfOtherHeads(DocumentNode model)
    {
        if ((model["head"] ?? model["blocks"]) is not { IsSetting: true })
            return;

        // An option that was itself set stays, and is reported as an error.
        var foreign = ModelSchemas.Options.Select(option => option.Name).Except(ModelSchemas.OptionsOf(model["head"]?.Text ?? ""));
        var dropped = foreign.Where(key => model[key] is not { IsSetting: true }).ToList();
        model.Entries.RemoveAll(entry => dropped.Contains(entry.Key));
    }

    private static void CompleteStopping(DocumentNode stopping, bool hasValidationSet)
    {
        AddIfAbsent(stopping, "patience", StoppingPatience);
        if (!hasValidationSet)
            AddIfAbsent(stopping, "share", StoppingShare);
    }

    private static void AddIfAbsent(DocumentNode map, string key, string value)
    {
        if (!map.Entries.Exists(entry => entry.Key == key))
            map.Entries.Add(new DocumentEntry(key, Line: 0, new DocumentNode { Kind = NodeKind.Scalar, Line = 0, Raw = value }));
    }
}
