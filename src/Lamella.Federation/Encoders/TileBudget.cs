namespace Lamella.Federation;

/// <summary>A named choice of how much of each slide an encoder reads.</summary>
/// <param name="MaxTiles">The contract's maximum number of tiles per slide; 0 for all.</param>
/// <param name="Description">What it reads and when to choose it, in whole sentences.</param>
internal sealed record TileBudget(string Name, int MaxTiles, TileSampling Sampling, string Description)
{
    public static TileBudget Overnight { get; } = new("overnight", 1000, TileSampling.Spread,
        "Reads 1,000 tiles of each slide, spread over the tissue. It can miss a small lesion.");

    public static TileBudget Thorough { get; } = new("thorough", 0, TileSampling.Random,
        "Reads all tissue, which small lesions need. A large section takes ten times as long, or more.");

    public static TileBudget Quick { get; } = new("quick", 128, TileSampling.FirstLook,
        "Reads 128 of the tiles that overnight reads, for a first look. It may miss small lesions.");

    /// <summary>Gets the budgets of questions between hospitals.</summary>
    public static IReadOnlyList<TileBudget> All { get; } = [Overnight, Thorough];

    /// <summary>Gets the budgets of an extraction on one's own computer.</summary>
    public static IReadOnlyList<TileBudget> OfOwnSlides { get; } = [Quick, .. All];

    /// <summary>Gets the budget of a new extraction for which nobody chooses one, in commands and forms alike.</summary>
    public static TileBudget Default => Overnight;

    /// <summary>Gets the default of 0.4.0 and earlier, which their stores keep.</summary>
    public static TileBudget Earlier { get; } = new("earlier", 10_000, TileSampling.Random, "Reads 10,000 tiles of each slide at random.");

    /// <summary>Finds a budget by its name; null if none has it.</summary>
    public static TileBudget? Find(string? name) => All.FirstOrDefault(budget => budget.Name == name);
}
