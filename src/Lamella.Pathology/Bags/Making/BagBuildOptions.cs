namespace Lamella.Pathology;

/// <summary>Options for creating bags from tiles.</summary>
internal sealed record BagBuildOptions
{
    public required string TileFolder { get; init; }

    public required TileIndex Index { get; init; }

    public required ITileEncoder Encoder { get; init; }

    /// <summary>Gets the output folder for <c>{patient}.h5</c> and <c>patients.csv</c>.</summary>
    public required string OutputFolder { get; init; }

    /// <summary>
    /// Gets the share of positive tiles (label above 0) from which a patient's outcome is 1; null to write no outcome. Requires tile
    /// labels.
    /// </summary>
    public double? PositiveShare { get; init; }

    /// <summary>Gets the number of decoding threads, 1 to 16. Default: all cores except one, at most 4.</summary>
    public int DecodeThreads { get; init; } = Math.Clamp(Environment.ProcessorCount - 1, 1, 4);

    /// <summary>Gets the receiver of progress; called from the encoding thread.</summary>
    public IProgress<BagProgress>? Progress { get; init; }
}

/// <param name="TilesDone">Tiles encoded or already present.</param>
/// <param name="TilesTotal">Tiles of the index.</param>
internal readonly record struct BagProgress(int TilesDone, int TilesTotal);

/// <param name="Made">Bags written.</param>
/// <param name="KeptCount">Existing bags with the same contract and tiles.</param>
/// <param name="TilesLeftOut">Tiles skipped because they are smaller than half the tile size.</param>
/// <param name="PatientsWithoutBag">Patients without usable tiles.</param>
/// <param name="PatientsFile">The table of patients.</param>
internal sealed record BagBuildResult(
    int Made, int KeptCount, int TilesEncoded, int TilesLeftOut, IReadOnlyList<string> PatientsWithoutBag, string PatientsFile);
