namespace Lamella.Protocols;

/// <summary>
/// What no single key can tell: whether the sections of a protocol fit each other. Every check reads the document as written and keeps
/// silent where what it needs is missing or malformed, since that is said already.
/// </summary>
internal static class StudyChecks
{
    /// <summary>Adds every fault between sections.</summary>
    public static void Check(DocumentNode root, FaultList faults)
    {
        var dictionary = new DictionaryView(root, faults);
        CheckPatients(root, dictionary, faults);
        InputChecks.Check(root, dictionary, faults);
        ModelChecks.Check(root, faults);
        TrainingChecks.Check(root, dictionary, faults);
        QuorumChecks.Check(root, faults);
        StartChecks.Check(root, faults);
        Unique(root["seeds"], "seeds", "Seed", e => e.Integer?.ToString(System.Globalization.CultureInfo.InvariantCulture), faults);
        Unique(root["reporting"]?["tileCategories"], "reporting.tileCategories", "The category", e => e.Text, faults);
        Unique(root["strategies"], "strategies", "The name", StudyBuilder.StrategyName, faults);
    }

    /// <summary>Adds the faults of the sections that a question has too.</summary>
    public static void CheckPatients(DocumentNode root, DictionaryView dictionary, FaultList faults)
    {
        Written(root, "title", DraftBuilder.Title, faults);
        Written(root, "question", DraftBuilder.Question, faults);
        DictionaryChecks.Check(root, faults);
        CriterionChecks.Check(root, dictionary, faults);
        TaskChecks.Check(root, dictionary, faults);
        Sites(root, faults);
    }

    /// <summary>Says which elements of a list repeat an earlier one.</summary>
    public static void Unique(DocumentNode? list, string path, string what, Func<DocumentNode, string?> nameOf, FaultList faults)
    {
        var first = new Dictionary<string, int>();
        for (var i = 0; i < (list?.Elements.Count ?? 0); i++)
        {
            var element = list!.Elements[i];
            if (nameOf(element) is { } name && !first.TryAdd(name, element.Line))
                faults.Add(element, $"{path}[{i}]", $"{what} '{name}' is given twice.",
                    $"It stands on line {first[name]} already: each is allowed once.");
        }
    }

    /// <summary>Says where a draft's placeholder still stands: the report would open with it.</summary>
    private static void Written(DocumentNode root, string key, string placeholder, FaultList faults)
    {
        if (root[key] is { } node && node.Text == placeholder)
            faults.Add(node, key, $"The {key} is still the draft's.", $"Allowed: a {key} of your own.");
    }

    private static void Sites(DocumentNode root, FaultList faults)
    {
        if (root["sites"] is not { Kind: NodeKind.List } sites)
            return;
        Unique(sites, "sites", "Site", s => s["id"]?.Text, faults);
        var isTrained = root["training"]?["rounds"] is not { Integer: 0 };
        if (isTrained && sites.Elements.Count > 0 && sites.Elements.TrueForAll(s => s["role"]?.Text == "external"))
            faults.Add(sites, "sites", "Every site is external: there is nothing to train on.",
                "Allowed: at least one site with role train.");
    }
}
