namespace Lamella.Bench;

/// <summary>Draws the random choices of one part of an untidy cohort.</summary>
internal sealed class UntidyChance(ulong seed, string part)
{
    private RandomStream random = new(seed, $"untidy {part}", Purposes.Synthetic, 0);

    /// <summary>Draws a whole number, which may be either bound.</summary>
    public int Between(int min, int max) => min + random.NextInt(max - min + 1);

    public bool OneIn(int count) => random.NextInt(count) == 0;

    public double Gaussian() => random.NextGaussian();

    public T Pick<T>(params IReadOnlyList<T> items) => items[random.NextInt(items.Count)];

    public List<T> Shuffle<T>(IEnumerable<T> items)
    {
        var shuffled = items.ToArray();
        random.Shuffle<T>(shuffled);
        return [.. shuffled];
    }
}
