namespace Lamella.Pathology;

/// <param name="File">The bag's path.</param>
internal sealed record BagOfPatient(string File, string PatientId);

/// <summary>Options for reading a folder of bags.</summary>
internal sealed record BagStoreOptions
{
    /// <summary>Gets the options for bags of other programs.</summary>
    public BagReadOptions Reading { get; init; } = new();

    /// <summary>Gets the bags to read; empty to take each bag of the folder for a patient of its name.</summary>
    public IReadOnlyList<BagOfPatient> Bags { get; init; } = [];

    /// <summary>Gets the maximum number of tiles per patient; 0 for all.</summary>
    public int MaxTiles { get; init; }

    /// <summary>Gets the seed for selecting tiles if a patient has more than <see cref="MaxTiles"/>.</summary>
    public ulong Seed { get; init; }

    /// <summary>Gets the memory for cached features in bytes. Default: 1 GiB; 0 to disable.</summary>
    public long CacheBytes { get; init; } = 1L << 30;
}
