namespace Lamella.Bench;

/// <summary>The options of <see cref="RealSizeBenchmark"/>.</summary>
internal sealed record RealSizeOptions
{
    public const string Usage = "[--tiles N] [--seed N] [--out FOLDER] [--repeats N] [--times N] [--peer COMMAND] [--other COMMAND]";

    /// <summary>Gets the mean number of tiles of a patient.</summary>
    public int Tiles { get; init; } = 2000;

    /// <summary>Gets the seed of the data.</summary>
    public int Seed { get; init; } = 1;

    /// <summary>Gets the folder that keeps data and protocols; null: they are deleted.</summary>
    public string? Output { get; init; }

    /// <summary>Gets the number of runs of each program; 0 only writes the data.</summary>
    public int Repeats { get; init; } = 3;

    /// <summary>Gets the factor of tiles for one further run of each study; 1 for none.</summary>
    public int Times { get; init; } = 1;

    /// <summary>Gets a command that trains the same network. It receives: data folder, rounds, steps, tiles per step, seed.</summary>
    public string? Peer { get; init; }

    /// <summary>Gets the command of another Lamella, which runs the same studies.</summary>
    public string? Other { get; init; }

    /// <summary>Applies an option; returns null if it is unknown.</summary>
    /// <exception cref="ArgumentException">The value is invalid.</exception>
    public RealSizeOptions? With(string option, string value)
    {
        int Parse(int min) => int.TryParse(value, out var number) && number >= min ? number
            : throw new ArgumentException($"{option} must be a whole number of at least {min}.");
        return option switch
        {
            "--tiles" => this with { Tiles = Parse(4) },
            "--seed" => this with { Seed = Parse(0) },
            "--out" => this with { Output = value },
            "--repeats" => this with { Repeats = Parse(0) },
            "--times" => this with { Times = Parse(1) },
            "--peer" => this with { Peer = value },
            "--other" => this with { Other = value },
            _ => null,
        };
    }
}
