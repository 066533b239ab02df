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

    public static IReadOnlyList<TileBudget> All { get; } = [Overnight, Thorough];

    /// <summary>Finds a budget by its name; null if none has it.</summary>
    public static TileBudget? Find(string? name) => All.FirstOrDefault(budget => budget.Name == name);
}
