namespace Lamella.Protocols;

/// <summary>The settings with which drafts train a network on tiles. How they were chosen: docs/results.md.</summary>
internal static class NetworkRecipe
{
    /// <summary>Learning rate of the clinical weights and the last bias.</summary>
    private const double ClinicalRate = 0.03, FusedClinicalRate = 0.1;

    /// <summary>The steps in which the clinical part of a late fusion learns alone: two rounds.</summary>
    private const int ClinicalSteps = 16;

    /// <summary>
    /// Weight decay for features of an encoder, and their usual number. Fewer features need larger weights, and longer steps.
    /// </summary>
    private const double Decay = 2, UsualDimension = 768;

    /// <summary>
    /// The factor on the rate, and the decay, for few features. With more, it keeps the usual ones: unequal
    /// hospitals drift apart at a higher rate, and at a lower one attention misses a rare pattern.
    /// </summary>
    private const double FewSpeed = 5, FewDecay = 1, MaxFactor = 3;

    private static readonly (string Head, HeadOptions Options, double Rate)[] Recipes =
    [
        ("attention", new(), 0.003),
        ("deepmil", new(), 0.001),
        ("chowder", new() { Width = 32, Hidden = [] }, 0.003),
        ("weldon", new(), 0.001),
        ("meanpool", new(), 0.001),
        ("transformer", new() { Width = 64, Heads = 4, Layers = 1, FeedForward = 64 }, 0.001),
        ("transmil", new() { Width = 64, Heads = 4, Landmarks = 64 }, 0.001),
    ];

    /// <summary>Gets the heads that can be drafted; the first is the default.</summary>
    public static ImmutableArray<string> Heads { get; } = [.. Recipes.Select(r => r.Head)];

    /// <summary>Gets the options of a head as a protocol has them, after a comma; empty for none.</summary>
    public static string OptionsOf(string head)
    {
        if (!Heads.Contains(head))
            return "";

        var options = JsonSerializer.SerializeToElement(Recipes[Heads.IndexOf(head)].Options, JsonSerializerOptions.Web);
        var stated = options.EnumerateObject().Where(key => key.Value.ValueKind != JsonValueKind.Null);
        return string.Concat(stated.Select(key => $", {key.Name}: {key.Value}"));
    }

    /// <param name="outcome">The scale of a numeric outcome; null for other tasks.</param>
    /// <param name="isFused">Whether the network also reads clinical variables.</param>
    public static StudyModel Build(DraftOptions draft, OutcomeScale? outcome, bool isFused)
    {
        var recipe = Recipes.First(r => draft.Head.Length == 0 || r.Head == draft.Head);
        var optimiser = ChooseOptimiser(recipe.Rate, draft.BagDimension);
        var clinicalRate = isFused ? FusedClinicalRate : ClinicalRate;
        var model = HeadPresets.Create(recipe.Head, recipe.Options) with
        {
            ClinicalSpeed = Math.Round(clinicalRate / optimiser.LearningRate, 1),
            ClinicalSteps = isFused ? ClinicalSteps : null,
            OutcomeScale = outcome,
        };
        var training = new TrainingSpec
        {
            Rounds = 24,
            RoundSteps = 8,
            Batch = DraftModels.Batch,
            TilesPerStep = 256,
            Optimiser = optimiser,
            EarlyStopping = new EarlyStopping(StoppingData.SiteHoldout, Share: 0.15, Patience: 5) { MinRounds = 14 },
        };
        return new StudyModel { Name = "network", Fusion = isFused ? Fusion.Late : Fusion.None, Model = model, Training = training };
    }

    private static OptimiserSpec ChooseOptimiser(double usualRate, int features)
    {
        // A weighted sum of d features grows with √d, so the same sum from fewer features needs weights that are so much larger.
        var factor = Math.Clamp(Math.Round(Math.Sqrt(UsualDimension / features)), 1, MaxFactor);
        if (factor < MaxFactor)
            return BuildOptimiser(usualRate, Decay);
        return BuildOptimiser(usualRate * FewSpeed, FewDecay);
    }

    private static OptimiserSpec BuildOptimiser(double rate, double decay) => new()
    {
        Kind = OptimiserKind.AdamW,
        LearningRate = Math.Round(rate, 4),
        WeightDecay = Math.Round(decay, 1),
        Schedule = Schedule.Cosine,
        KeepState = true,
    };
}
