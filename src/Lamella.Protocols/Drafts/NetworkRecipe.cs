namespace Lamella.Protocols;

/// <summary>The settings with which drafts train a network on tiles. How they were chosen: docs/results.md.</summary>
internal static class NetworkRecipe
{
    /// <summary>Learning rate of the clinical weights and the last bias.</summary>
    private const double ClinicalRate = 0.03;

    /// <summary>
    /// Weight decay for features of an encoder, and their usual number. Fewer features need larger weights, and longer steps.
    /// </summary>
    private const double Decay = 2, UsualDimension = 768;

    private static readonly (string Head, string Options, double Rate)[] Recipes =
    [
        ("attention", "", 0.003),
        ("deepmil", "", 0.001),
        ("chowder", ", width: 32, hidden: []", 0.003),
        ("weldon", "", 0.001),
        ("meanpool", "", 0.001),
        ("transformer", ", width: 64, heads: 4, layers: 1, feedForward: 64", 0.001),
        ("transmil", ", width: 64, heads: 4, landmarks: 64", 0.001),
    ];

    /// <summary>Gets the heads that can be drafted; the first is the default.</summary>
    public static ImmutableArray<string> Heads { get; } = [.. Recipes.Select(r => r.Head)];

    /// <summary>Gets the keys of the model.</summary>
    /// <param name="name">The head; empty for the default.</param>
    /// <param name="dimension">Features of a tile.</param>
    /// <param name="outcome">The scale of a numeric outcome; null for other tasks.</param>
    /// <param name="hasValidation">Whether the split has validation patients.</param>
    public static string[] Lines(string name, int dimension, OutcomeScale? outcome, bool hasValidation)
    {
        var (head, options, usualRate) = Recipes.First(r => name.Length == 0 || r.Head == name);
        var factor = Math.Clamp(Math.Round(Math.Sqrt(UsualDimension / dimension)), 1, 3);
        var rate = Math.Round(usualRate * factor, 4);
        var aside = hasValidation ? "" : $"share: 0.2, minPatients: {DraftSizes.MinimumCell}, ";
        var scale = outcome is null ? "" : $", outcomeScale: {{typical: {outcome.Typical}, spread: {outcome.Spread}}}";
        return
        [
            $"model: {{head: {head}{options}, clinicalSpeed: {ClinicalRate / rate:0.#}{scale}}}",
            "training:",
            "  rounds: 24",
            "  roundSteps: 8",
            "  batch: 16",
            "  tilesPerStep: 256",
            $"  optimiser: {{kind: adamW, learningRate: {rate}, weightDecay: {Decay / factor:0.#}, schedule: cosine, keepState: true}}",
            $"  earlyStopping: {{{aside}minRounds: 14, patience: 5}}",
            "strategy: {kind: fedavg}",
        ];
    }
}
