namespace Lamella.Federation;

/// <summary>Counts, sizes, hashes and runs as people read them.</summary>
internal static class Readable
{
    private const int Digits = 12;

    /// <summary>Gets a number with its noun in singular or plural.</summary>
    public static string Counted(long number, string what) => $"{number:N0} {what}{(number == 1 ? "" : "s")}";

    /// <summary>Gets a number with the words that agree with it.</summary>
    internal static string Counted(long number, string ofOne, string ofSeveral) => $"{number} {(number == 1 ? ofOne : ofSeveral)}";

    /// <summary>Gets bytes in decimal units.</summary>
    public static string Bytes(long bytes) => bytes switch
    {
        >= 1_000_000_000 => $"{bytes / 1e9:0.0} GB",
        >= 1_000_000 => $"{bytes / 1e6:0.0} MB",
        >= 1_000 => $"{bytes / 1e3:0.0} kB",
        _ => $"{bytes} B",
    };

    /// <summary>Gets the first digits of a SHA-256, enough to tell one from another; any other text stays as it is.</summary>
    public static string Hash(string hash) => hash.Length == 64 ? hash[..Digits] : hash;

    /// <summary>Gets a run's strategy and seed; its study has a name of its own.</summary>
    public static string Run(RunId run) => $"{run.Strategy}, seed {run.Seed}";
}
