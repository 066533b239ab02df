namespace Lamella.Protocols;

/// <summary>The head: preset or blocks, options that the preset has, and whether the chain fits inputs and task.</summary>
internal static class ModelChecks
{
    /// <summary>Checks the section <c>model</c>.</summary>
    public static void Check(DocumentNode root, FaultList faults)
    {
        if (root["model"] is not { Kind: NodeKind.Map } model)
            return;
        var (head, blocks) = (model["head"], model["blocks"]);
        if ((head is null) == (blocks is null))
            faults.Add(model, "model", head is null ? "No head is given." : "Both head and blocks are given.",
                "Allowed: either head (a preset) or blocks.");
        if (head is not null && model["endsInBlocks"] is { } ends)
            faults.Add(ends, "model.endsInBlocks", "A preset knows how it ends.", "Allowed: with blocks only.");
        Options(model, head?.Text ?? "", faults);
        if (head is not { Text: { } name } || root["inputs"] is not { Kind: NodeKind.Map } inputs || faults.Touches("inputs"))
            return;
        if (NetworkRecipe.Heads.Contains(name) && inputs["bags"] is null)
            faults.Add(head, "model.head", $"'{name}' pools over tiles, but the study has no bags.",
                "Allowed: linear, logistic, cox, mlp, or inputs with bags.");
    }

    /// <summary>Lays the head out for the study's own inputs; what does not fit is one fault at the section.</summary>
    public static void CheckLayout(DocumentNode root, FaultList faults)
    {
        if (root["model"] is not { } node || faults.Count > 0
            && new[] { "model", "inputs", "task", "dictionary", "training" }.Any(s => root[s] is null || faults.Touches(s)))
            return;
        var (dictionary, inputs, task, model) = (StudyBuilder.Dictionary(root), StudyBuilder.Inputs(root), StudyBuilder.Task(root),
            StudyBuilder.Model(root));
        try
        {
            var columns = CovariateLayout.Columns(dictionary, inputs.Clinical).Length;
            ModelShape.Create(model, inputs, task, columns);
        }
        catch (LamellaException e)
        {
            faults.Add(node, "model", e.Fault, e.Remedy);
        }
    }

    private static void Options(DocumentNode model, string head, FaultList faults)
    {
        var has = ModelSchemas.OptionsOf(head);
        var composed = model["blocks"] is not null;
        if (!composed && !HeadPresets.Names.Contains(head))
            return;
        var given = model.Entries.Where(entry => !entry.Value.IsNull);
        foreach (var entry in given.Where(e => Array.Exists(ModelSchemas.Options, o => o.Name == e.Key) && !has.Contains(e.Key)))
        {
            var wrong = composed ? $"'{entry.Key}' is an option of presets." : $"Head '{head}' has no option '{entry.Key}'.";
            faults.Add(entry.Line, $"model.{entry.Key}", wrong, composed ? "Allowed: options on the blocks themselves." : has.Count > 0
                ? $"Allowed: {string.Join(", ", has)}." : "Allowed: no options.");
        }
    }
}
