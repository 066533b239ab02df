namespace Lamella.Learning;

/// <summary>How the engine uses the machine. Does not change results, except for <see cref="Threads"/> in the last bits.</summary>
internal sealed record LearningOptions
{
    /// <summary>
    /// Gets the number of threads of one tensor operation; 1 by default, because on a busy machine more threads cost more than they gain.
    /// </summary>
    public int Threads { get; init; } = 1;

    /// <summary>
    /// Gets the memory for bags in megabytes, for trainers without a <see cref="BagCache"/>; other bags are read each time.
    /// </summary>
    public int CacheMegabytes { get; init; } = 1024;

    /// <summary>Gets the card that heads run on; null: that of the process (<see cref="TorchEngine.UseCard"/>), if any.</summary>
    internal Device? Card { get; init; }

    public static LearningOptions Default { get; } = new();
}
