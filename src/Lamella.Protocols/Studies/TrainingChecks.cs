namespace Lamella.Protocols;

/// <summary>Keys of <c>training</c>, <c>strategies</c> and <c>baselines</c> that depend on each other or on the task.</summary>
internal static class TrainingChecks
{
    /// <summary>Checks the three sections.</summary>
    public static void Check(DocumentNode root, DictionaryView dictionary, FaultList faults)
    {
        if (root["training"] is { Kind: NodeKind.Map } training)
        {
            if ((training["roundSteps"] is null) == (training["roundEpochs"] is null))
                faults.Add(training, "training", training["roundSteps"] is null ? "It is not said how long a round is."
                    : "Both roundSteps and roundEpochs are given.", "Allowed: either roundSteps or roundEpochs.");
            Optimiser(training["optimiser"], "training.optimiser", "adam", faults);
            ClassWeights(root, training, dictionary, faults);
            if (training["tilesPerStep"] is { } tiles
                && (root["inputs"]?["bags"] is not { } bags || bags["kind"]?.Text == "slide" || bags["pool"] is not null))
                faults.Add(tiles, "training.tilesPerStep", "The head gets one row of a patient, not the tiles.",
                    "Allowed: with bags of tiles, and without inputs.bags.pool.");
        }

        var inherited = root["training"]?["optimiser"]?["kind"]?.Text ?? "adam";
        Optimiser(root["baselines"]?["optimiser"], "baselines.optimiser", inherited, faults);
        if (root["baselines"] is { } baselines && baselines["local"]?.Flag == false && baselines["ensemble"]?.Flag != false)
            faults.Add(baselines, "baselines.ensemble", "The ensemble is made of the local models, and local is false.",
                "Allowed: ensemble: false, or local: true.");

        var strategies = root["strategies"]?.Elements ?? [];
        EarlyStopping(root, faults);
        if (root["task"]?["kind"]?.Text == "survival" && root["training"]?["batch"] is { Integer: 1 } one)
            faults.Add(one, "training.batch", "With one patient in a batch the partial likelihood has nobody to compare with: nothing "
                + "would be learnt.", "Allowed for survival: 2 or more.");
        for (var i = 0; i < strategies.Count; i++)
        {
            Optimiser(strategies[i]["optimiser"], $"strategies[{i}].optimiser", inherited, faults);
            Regression(root, strategies[i], $"strategies[{i}]", faults);
        }
    }

    private static void EarlyStopping(DocumentNode root, FaultList faults)
    {
        if (root["training"]?["earlyStopping"] is not { } stopping)
            return;
        if (stopping.Kind == NodeKind.Map && (stopping["share"] is null) == (root["split"]?["validationShare"] is null))
            faults.Add(stopping, "training.earlyStopping.share", stopping["share"] is null ? "'share' is missing."
                : "The split has validation patients already.", "Allowed: either earlyStopping.share or split.validationShare.");
    }

    /// <summary>
    /// Its steps need the gradient of all patients, which only a linear head gives at once. Each gradient is one more equation about the
    /// same patients, so their number is bounded.
    /// </summary>
    private static void Regression(DocumentNode root, DocumentNode strategy, string path, FaultList faults)
    {
        const int MaxRounds = LbfgsSpec.MaxRounds;
        if (strategy["kind"]?.Text == "lbfgs" && (strategy["rounds"] ?? root["training"]?["rounds"]) is { Integer: > MaxRounds } rounds)
            faults.Add(rounds, path + ".rounds", "Each round sends one more gradient over the same patients.",
                $"Allowed with lbfgs: up to {MaxRounds} rounds; 24 are enough for most studies.");
        if (strategy["kind"]?.Text == "lbfgs" && root["model"]?["head"]?.Text is not ("linear" or "logistic" or "cox"))
            faults.Add(strategy, path, "L-BFGS fits linear heads only.", "Allowed with lbfgs: head linear, logistic or cox.");
        if (strategy["chooseRidge"] is { Flag: true } && strategy["ridge"] is { } ridge)
            faults.Add(ridge, path + ".ridge", "The penalties are chosen.", "Allowed: ridge, or chooseRidge, not both.");
        if (strategy["kind"]?.Text == "lbfgs" && root["inputs"]?["fusion"]?.Text == "late")
            faults.Add(strategy, path, "L-BFGS needs bags and clinical variables in one row.", "Allowed with lbfgs: fusion early.");
    }

    private static void Optimiser(DocumentNode? optimiser, string path, string inherited, FaultList faults)
    {
        var kind = optimiser?["kind"]?.Text ?? inherited;
        if (kind is "adam" or "adamW" && optimiser?["momentum"] is { } momentum)
            faults.Add(momentum, path + ".momentum", $"Momentum belongs to sgd; {kind} has beta1.", "Allowed: with kind sgd only.");
        foreach (var key in new[] { "beta1", "beta2", "epsilon" })
        {
            if (kind == "sgd" && optimiser?[key] is { } moment)
                faults.Add(moment, $"{path}.{key}", $"{key} belongs to adam and adamW.", "Allowed: with kind adam or adamW only.");
        }
    }

    private static void ClassWeights(DocumentNode root, DocumentNode training, DictionaryView dictionary, FaultList faults)
    {
        if (training["classWeights"] is not { Kind: NodeKind.List } weights || root["task"] is not { } task)
            return;
        var classes = task["kind"]?.Text switch
        {
            "binary" => 2,
            "multiclass" => task["classes"]?.Elements.Count ?? dictionary.CodesOf(task["outcome"]?.Text ?? "").Count,
            "survival" or "regression" => 0,
            _ => weights.Elements.Count,
        };
        if (classes == 0)
            faults.Add(weights, "training.classWeights", $"A {task["kind"]!.Text} task has no classes.", "Allowed: no class weights.");
        else if (weights.Elements.Count != classes)
            faults.Add(weights, "training.classWeights", $"{weights.Elements.Count} weights are given for {classes} classes.",
                $"Allowed: {classes} weights.");
    }
}
