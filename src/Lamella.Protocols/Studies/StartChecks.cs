namespace Lamella.Protocols;

/// <summary>A study that starts from a finished model, and one that only tests it.</summary>
internal static class StartChecks
{
    /// <summary>Checks <c>start</c> against the sections that it changes.</summary>
    public static void Check(DocumentNode root, FaultList faults)
    {
        var rounds = root["training"]?["rounds"];
        if (root["start"] is not { Kind: NodeKind.Map } start)
        {
            if (rounds is { Integer: 0 })
                faults.Add(rounds, "training.rounds", "Nothing is trained, and there is no finished model to test.",
                    "Allowed: 1 round or more; 0 with a model in 'start'.");
            return;
        }

        foreach (var key in new[] { "local", "ensemble", "pooled" }.Where(key => root["baselines"]?[key]?.Flag != false))
            faults.Add(root["baselines"] ?? start, $"baselines.{key}", "Other models do not start from the given weights, so they are not "
                + "comparable.", $"Allowed with start: {key}: false.");
        if (rounds is { Integer: 0 })
            Evaluation(root, start, faults);
        else if ((root["strategies"]?.Elements ?? []).Find(s => s["kind"]?.Text == "lbfgs") is { } regression)
            faults.Add(regression, "strategies", "L-BFGS ends in the same weights wherever it starts.",
                "Allowed with start: other strategies, or training.rounds: 0, which tests the model as it is.");
    }

    /// <summary>Says what only training needs: hospitals read in the protocol that they only test.</summary>
    private static void Evaluation(DocumentNode root, DocumentNode start, FaultList faults)
    {
        const string Allowed = "Allowed with training.rounds: 0: without it.";
        var trained = (root["strategies"]?.Elements ?? []).Find(s => s["rounds"] is not null)?["rounds"];
        foreach (var (node, path) in new[]
                 {
                     (trained, "strategies"), (root["training"]!["earlyStopping"], "training.earlyStopping"),
                     (root["reporting"]?["verdict"], "reporting.verdict"),
                 })
        {
            if (node is not null)
                faults.Add(node, path, "Nothing is trained.", Allowed);
        }

        foreach (var key in new[] { "seeds", "strategies" })
        {
            if (root[key] is { Elements.Count: > 1 } several)
                faults.Add(several, key, "The same model would be tested again.", "Allowed with training.rounds: 0: one.");
        }

        if ((root["sites"]?.Elements ?? []).Find(s => s["role"]?.Text != "external") is { } site)
            faults.Add(site, "sites", "Nothing is trained, so no site trains.", "Allowed with training.rounds: 0: role: external.");
        string?[] scales = [root["inputs"]?["standardise"]?.Text, root["inputs"]?["bags"]?["standardise"]?.Text];
        if (scales.Any(s => s is "federated" or "noisy") && start["scaling"] is null)
            faults.Add(start, "start.scaling", "The model's inputs are scaled by sums of its training patients, which are not given.",
                "Allowed: the SHA-256 of scaling.json in the model's folder.");
    }
}
