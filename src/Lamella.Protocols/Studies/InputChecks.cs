namespace Lamella.Protocols;

/// <summary>The inputs against dictionary and task.</summary>
internal static class InputChecks
{
    /// <summary>Checks predictors, bags and fusion.</summary>
    public static void Check(DocumentNode root, DictionaryView dictionary, FaultList faults)
    {
        if (root["inputs"] is not { Kind: NodeKind.Map } inputs)
            return;
        var clinical = inputs["clinical"];
        var outcomes = TaskChecks.Outcomes(root);
        if (clinical?.Text == "all")
        {
            if (root["dictionary"] is not null && !dictionary.Predictors(outcomes).Any())
                faults.Add(clinical, "inputs.clinical", "'all' stands for nothing: no number or code is known at diagnosis.",
                    "Allowed: a dictionary with predictors, or inputs without clinical.");
        }
        else if (root["dictionary"] is not null)
        {
            Predictors(clinical, dictionary, outcomes, faults);
        }

        var (table, bags) = (clinical?.Text == "all" || clinical?.Elements.Count > 0, inputs["bags"] is not null);
        if (!table && !bags && !faults.Touches("inputs.clinical"))
            faults.Add(inputs, "inputs", "There is nothing to predict from.", "Allowed: clinical, bags, or both.");
        var fusion = inputs["fusion"]?.Text ?? "none";
        if (table && bags && fusion == "none")
            faults.Add(inputs["fusion"] ?? inputs, "inputs.fusion", "Clinical variables and bags are both given, but not how they meet.",
                "Allowed: early, late.");
        if (!(table && bags) && inputs["fusion"] is { Text: "early" or "late" } needless)
            faults.Add(needless, "inputs.fusion", "There is nothing to fuse: only one kind of input is given.",
                "Allowed: none, or both clinical and bags.");
        if (!table && bags && inputs["standardise"] is { Text: "site" or "federated" or "declared" } scaled)
            faults.Add(scaled, "inputs.standardise", "There are no clinical variables to standardise.", "Allowed: none.");
        if (inputs["standardise"] is { Text: "declared" } declared && root["dictionary"] is not null)
        {
            var used = clinical?.Text == "all" ? dictionary.Predictors(outcomes) : clinical?.Texts ?? [];
            if (used.Where(dictionary.LacksScale).ToList() is { Count: > 0 } lacking)
            {
                faults.Add(
                    declared, "inputs.standardise",
                    $"The dictionary declares no scale for {string.Join(", ", lacking.Take(5).Select(v => $"'{v}'"))}"
                        + $"{(lacking.Count > 5 ? $" and {lacking.Count - 5} more" : "")}.",
                    "Allowed: numbers that have typical and spread, by general knowledge and not from the patients.");
            }
        }

        CheckExtraction(inputs["bags"], faults);
        CheckDeclared(inputs["bags"], faults);
        if (inputs["bags"]?["standardise"]?.Text == "noisy" && inputs["bags"]!["pool"] is { } summed && summed.Texts.Contains("max"))
            faults.Add(summed, "inputs.bags.pool", "Noisy sums give no scale for 'max'.",
                "Allowed: without max, or inputs.bags.standardise: site.");
        if (inputs["bags"]?["pool"] is { } pool && pool.Texts.Contains("share")
            && (inputs["bags"]!["standardise"] is null || !pool.Texts.Contains("mean")))
            faults.Add(pool, "inputs.bags.pool", "'share' counts tiles above the mean of training patients, which scaling finds.",
                "Allowed: with 'mean' in the pool, and inputs.bags.standardise.");
        if (inputs["bags"] is { } bag && bag["kind"]?.Text == "slide" && bag["maxTiles"] is { Integer: > 0 } cap)
            faults.Add(cap, "inputs.bags.maxTiles", "A slide-level bag has one row a slide and no tiles to cap.",
                "Allowed: 0, or kind tiles.");
    }

    private static void CheckExtraction(DocumentNode? bags, FaultList faults)
    {
        if (bags is null || ExtractionSchema.Read(bags["extraction"], "inputs.bags.extraction", faults) is not { } extraction)
            return;
        if (bags["dimension"] is { Integer: { } features } dimension && features != extraction.Dimension)
            faults.Add(dimension, "inputs.bags.dimension", "The extraction gives another number of features.",
                $"Allowed: {extraction.Dimension}, or bags without 'extraction'.");
        if (bags["contractSha256"] is { Text: { } hash } contract && hash != extraction.ContractSha256)
            faults.Add(contract, "inputs.bags.contractSha256", "The extraction gives bags with another contract.",
                $"Allowed: {extraction.ContractSha256}, or bags without 'extraction'.");
    }

    private static void CheckDeclared(DocumentNode? bags, FaultList faults)
    {
        const string Path = "inputs.bags.declaredContract";
        if (bags?["declaredContract"] is not { } node || DeclaredFeaturesSchema.Read(node, Path, faults) is not { } declared)
            return;
        if (bags["extraction"] is not null)
            faults.Add(node, Path, "The features are described twice.", "Allowed: extraction, or declaredContract.");
        if (bags["dimension"] is { Integer: { } features } dimension && features != declared.Dimension)
            faults.Add(dimension, "inputs.bags.dimension", "The declared contract has another number of features.",
                $"Allowed: {declared.Dimension}, or bags without 'declaredContract'.");
        if (bags["contractSha256"] is { Text: { } hash } contract && hash != declared.ContractSha256)
            faults.Add(contract, "inputs.bags.contractSha256", "The declared contract has another hash.",
                $"Allowed: {declared.ContractSha256}, or bags without 'declaredContract'.");
    }

    private static void Predictors(DocumentNode? clinical, DictionaryView dictionary, List<string> outcomes, FaultList faults)
    {
        StudyChecks.Unique(clinical, "inputs.clinical", "Variable", e => e.Text, faults);
        for (var i = 0; i < (clinical?.Elements.Count ?? 0); i++)
        {
            var (node, path) = (clinical!.Elements[i], $"inputs.clinical[{i}]");
            if (node.Text is not { } name || !dictionary.Require(node, path, name, faults))
                continue;
            if (outcomes.Contains(name))
                faults.Add(node, path, $"'{name}' is the outcome.", "Allowed: variables other than the outcome.");
            else if (dictionary.GetKnownAt(name) == "later")
                faults.Add(node, path, $"'{name}' is known only later, so it cannot predict at diagnosis.",
                    "Allowed: variables with knownAt: diagnosis.");
            if (dictionary.TypeOf(name) == "text")
                faults.Add(node, path, $"'{name}' is of type text.", "Allowed: variables of type number or code.");
        }
    }
}
