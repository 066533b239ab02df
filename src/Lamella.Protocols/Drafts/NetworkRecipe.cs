namespace Lamella.Protocols;

/// <summary>The settings with which drafts train a network on tiles. How they were chosen: docs/results.md.</summary>
internal static class NetworkRecipe
{
    /// <summary>Learning rate of the clinical weights and the last bias.</summary>
    private const double ClinicalRate = 0.03, FoldedClinicalRate = 0.1;

    /// <summary>The steps in which the clinical part of a late fusion learns alone: two rounds.</summary>
    private const int ClinicalSteps = 16;

    /// <summary>
    /// Weight decay for features of an encoder, and their usual number. Fewer features need larger weights, and longer steps.
    /// </summary>
    private const double Decay = 2, UsualDimension = 768;

    /// <summary>
    /// The factor on the rate, and the decay, for few features in a cross-validation. With more, it keeps the usual ones: unequal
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
    public static string OptionsOf(string head) => string.Concat(Recipes.Where(r => r.Head == head)
        .SelectMany(r => JsonSerializer.SerializeToElement(r.Options, JsonSerializerOptions.Web).EnumerateObject())
        .Where(key => key.Value.ValueKind != JsonValueKind.Null).Select(key => $", {key.Name}: {key.Value}"));

    /// <param name="outcome">A numeric outcome; null for other tasks.</param>
    /// <param name="hasValidation">Whether the split has validation patients.</param>
    /// <param name="isFolded">Whether it is a cross-validation.</param>
    /// <param name="isFused">Whether the network also reads clinical variables.</param>
    public static StudyModel Build(DraftOptions draft, Variable? outcome, int batch, bool hasValidation, bool isFolded, bool isFused)
    {
        var (head, options, usualRate) = Recipes.First(r => draft.Head.Length == 0 || r.Head == draft.Head);
        var factor = Math.Clamp(Math.Round(Math.Sqrt(UsualDimension / draft.BagDimension)), 1, MaxFactor);

        var (speed, decay) = !isFolded ? (factor, Decay / factor) : factor < MaxFactor ? (1, Decay) : (FewSpeed, FewDecay);
        var rate = Math.Round(usualRate * speed, 4);
        var startsClinical = isFolded && isFused;
        return new StudyModel
        {
            Name = "network",
            Fusion = isFused ? Fusion.Late : Fusion.None,
            Model = HeadPresets.Create(head, options) with
            {
                ClinicalSpeed = Math.Round((startsClinical ? FoldedClinicalRate : ClinicalRate) / rate, 1),
                ClinicalSteps = startsClinical ? ClinicalSteps : null,
                OutcomeScale = outcome is null ? null : new OutcomeScale(outcome.Typical!.Value, outcome.Spread!.Value),
            },
            Training = new TrainingSpec
            {
                Rounds = 24,
                RoundSteps = 8,
                Batch = batch,
                TilesPerStep = 256,
                Optimiser = new OptimiserSpec
                {
                    Kind = OptimiserKind.AdamW,
                    LearningRate = rate,
                    WeightDecay = Math.Round(decay, 1),
                    Schedule = Schedule.Cosine,
                    KeepState = true,
                },
                EarlyStopping = new EarlyStopping(StoppingData.SiteHoldout, hasValidation ? 0 : isFolded ? 0.15 : 0.2, Patience: 5)
                {
                    MinRounds = 14,
                    MinPatients = hasValidation || isFolded ? null : StartingPolicy.Value.MinCellSize,
                },
            },
        };
    }
}
