namespace Lamella.Bench;

/// <summary>The command line of a benchmark that tries one seed after another.</summary>
internal class SeedOptions
{
    private readonly string command;
    private readonly int usualCount;
    private readonly int? count;
    private readonly int? first;

    /// <exception cref="ArgumentException">An argument is invalid.</exception>
    public SeedOptions(string command, int usualCount, IEnumerable<string> arguments)
    {
        this.command = command;
        this.usualCount = usualCount;
        foreach (var pair in arguments.Chunk(2))
        {
            if (pair is ["--fresh", var fresh])
                count = ParseNumber(fresh);
            else if (pair is ["--seed", var seed])
                first = ParseNumber(seed);
            else if (pair is ["--out", var output])
                Output = Path.GetFullPath(output);
            else
                throw Refuse($"'{pair[0]}' is no option, or lacks its value.");
        }
    }

    /// <summary>Gets the folder for the seeds' folders; null for a temporary one.</summary>
    public string? Output { get; }

    /// <summary>Gets whether a single seed is named, which then keeps its folder even if it passes.</summary>
    public bool IsReplay => first is not null && count is null;

    /// <summary>Lists consecutive seeds, from the named one or else from a random one.</summary>
    public List<ulong> ListSeeds()
    {
        var start = (ulong)(first ?? System.Security.Cryptography.RandomNumberGenerator.GetInt32(1_000_000_000));
        var seedCount = IsReplay ? 1 : count ?? usualCount;
        return [.. Enumerable.Range(0, seedCount).Select(index => start + (ulong)index)];
    }

    private int ParseNumber(string word) =>
        int.TryParse(word, out var number) && number > 0 ? number : throw Refuse($"'{word}' is no positive number.");

    private ArgumentException Refuse(string reason) =>
        new($"{reason}\nusage: lamella bench {command} [--fresh COUNT] [--seed SEED] [--out FOLDER]");
}
