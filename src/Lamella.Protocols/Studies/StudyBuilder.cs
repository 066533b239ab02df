using System.Text.Json.Nodes;
using static Lamella.Federation.ProtocolEncoding;

namespace Lamella.Protocols;

/// <summary>
/// Writes out the shorthands of a document that has no fault, and decodes it as <see cref="ProtocolEncoding"/> decodes any protocol.
/// </summary>
internal static class StudyBuilder
{
    /// <summary>The whole protocol.</summary>
    public static StudyProtocol Build(DocumentNode root)
    {
        var study = StudySchema.Root.Json(root);
        // These sections have shorthands of their own and are decoded below.
        (study["dictionary"], study["task"], study["model"]) = (new JsonArray(), null, null);
        if (study["secureAggregation"] is JsonObject masks && masks.Remove("perturbation", out var perturbation))
            masks["blur"] = perturbation;
        var general = study["training"]!["optimiser"]!.AsObject();
        foreach (var strategy in study["strategies"]!.AsArray())
        {
            strategy!["name"] ??= StrategySchemas.PublishedNames[(string)strategy["kind"]!];
            CompleteOptimiser(strategy, general);
        }

        CompleteOptimiser(study["baselines"] ??= new JsonObject(), general);
        var protocol = Decode<StudyProtocol>(study);
        return protocol with
        {
            Seeds = protocol.Split is FoldSplit { Seed: null } folds ? [.. folds.RunsOf(protocol.Seeds)] : protocol.Seeds,
            Sites = [.. protocol.Sites.OrderBy(s => s.Id)],
            Dictionary = Dictionary(root),
            Task = Task(root),
            Inputs = Inputs(root),
            Model = Model(root),
            Quorum = protocol.Quorum with { Required = protocol.Quorum.Required?.Sort() },
        };
    }

    /// <summary>The data dictionary, <c>names</c> written out.</summary>
    public static ImmutableArray<Variable> Dictionary(DocumentNode root)
    {
        var variables = StudySchema.Root.Json(root, "dictionary")!.AsArray().Zip(root["dictionary"]!.Elements);
        return
        [
            .. variables.SelectMany(v => DictionaryView.NamesOf(v.Second).Select(named =>
            {
                v.First!["name"] = named.Name;
                return Decode<Variable>(v.First);
            })),
        ];
    }

    /// <summary>The task. Several positive codes stand in the order of the dictionary, so that the same study has the same hash.</summary>
    public static TaskSpec Task(DocumentNode root)
    {
        var task = StudySchema.Root.Json(root, "task")!;
        var codes = new DictionaryView(root, new FaultList()).CodesOf(root["task"]!["outcome"]?.Text ?? "");
        if (root["task"]!["positive"] is { } given)
        {
            var positive = codes.Where(given.Texts.Contains).ToList();
            task["positive"] = positive[0];
            task["alsoPositive"] = positive.Count > 1 ? Texts(positive[1..]) : null;
        }
        else if ((string)task["kind"]! == "multiclass")
        {
            task["classes"] ??= Texts(codes);
        }

        var spec = Decode<TaskSpec>(task);
        return spec is SurvivalTask { Loss: CoxLoss.Exponential } survival
            ? survival with { TypicalTime = Dictionary(root).FirstOrDefault(v => v.Name == survival.Time)?.Typical } : spec;
    }

    /// <summary>The inputs, <c>all</c> written out.</summary>
    public static InputSpec Inputs(DocumentNode root)
    {
        var inputs = Decode<InputSpec>(StudySchema.Root.Json(root, "inputs")!);
        if (inputs.Bags is { ContractSha256: "" } bags)
        {
            var contract = bags.Extraction?.ContractSha256 ?? bags.DeclaredContract?.ContractSha256 ?? "";
            inputs = inputs with { Bags = bags with { ContractSha256 = contract } };
        }

        return root["inputs"]!["clinical"]?.Text == "all"
            ? inputs with { Clinical = [.. new DictionaryView(root, new FaultList()).Predictors(TaskChecks.Outcomes(root))] }
            : inputs;
    }

    /// <summary>The head: a preset with its options, or a composed chain.</summary>
    public static ModelSpec Model(DocumentNode root)
    {
        var model = StudySchema.Root.Json(root, "model")!;
        var preset = (string?)model["head"] is { } head ? HeadPresets.Create(head, Decode<HeadOptions>(model)) : null;
        model["head"] ??= "composed";
        model["blocks"] ??= new JsonArray();
        var spec = Decode<ModelSpec>(model);
        return preset is null ? spec : spec with { Blocks = preset.Blocks, EndsInBlocks = preset.EndsInBlocks };
    }

    /// <summary>Name of a strategy's arm: as given, or the published spelling.</summary>
    public static string? StrategyName(DocumentNode strategy) =>
        strategy["name"]?.Text ?? StrategySchemas.PublishedNames.GetValueOrDefault(strategy["kind"]?.Text ?? "");

    /// <summary>
    /// Takes what an arm's optimiser leaves out from the general one; moments and momentum only where the rule is the same.
    /// </summary>
    private static void CompleteOptimiser(JsonNode arm, JsonObject general)
    {
        if (arm["optimiser"] is not JsonObject own)
            return;
        var same = own["kind"] is not { } kind || (string?)kind == "sgd" == ((string?)general["kind"] == "sgd");
        string[] ofEveryKind = ["learningRate", "weightDecay", "risingDecay", "schedule", "keepState"];
        foreach (var (key, value) in general.Where(g => same || ofEveryKind.Contains(g.Key)))
            own[key] ??= value!.DeepClone();
    }

    private static JsonArray Texts(IEnumerable<string> texts) => new([.. texts.Select(t => (JsonNode)t)]);
}
