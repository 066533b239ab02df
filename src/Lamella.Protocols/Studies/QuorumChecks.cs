namespace Lamella.Protocols;

/// <summary>Keys of <c>quorum</c> that depend on the sites.</summary>
internal static class QuorumChecks
{
    public static void Check(DocumentNode root, FaultList faults)
    {
        var training = (root["sites"]?.Elements ?? []).Where(s => s["role"] is null || s["role"]!.Text == "train").ToList();

        // Where no site trains, that is said already.
        if (training.Count == 0 || root["quorum"] is not { } quorum)
            return;
        if (quorum["sites"] is { Integer: { } asked } node && asked > training.Count)
            faults.Add(node, "quorum.sites", $"{asked} sites are asked for, {training.Count} train.", $"Allowed: 0 to {training.Count}.");
        if (quorum["required"] is not { Kind: NodeKind.List } required)
            return;
        var ids = training.Select(s => s["id"]?.Text).OfType<string>().ToList();
        StudyChecks.Unique(required, "quorum.required", "Site", e => e.Text, faults);
        for (var i = 0; i < required.Elements.Count; i++)
        {
            if (required.Elements[i] is { Text: { } id } element && !ids.Contains(id))
                faults.Add(element, $"quorum.required[{i}]", $"'{id}' is not a training site of this study.",
                    $"Allowed: {string.Join(", ", ids)}.");
        }
    }
}
