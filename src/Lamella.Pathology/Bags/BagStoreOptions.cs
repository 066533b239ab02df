namespace Lamella.Pathology;

/// <param name="Slide">Name of the slide; its bag is <c>{slide}.h5</c>, <c>{slide}.pt</c> or <c>{slide}.npy</c>.</param>
internal sealed record SlideOfPatient(string Slide, string PatientId);

/// <summary>Options for reading a folder of bags.</summary>
internal sealed record BagStoreOptions
{
    /// <summary>Gets the options for bags of other programs.</summary>
    public BagReadOptions Reading { get; init; } = new();

    /// <summary>Gets the slides and their patients; empty if each patient has one bag, <c>{patient}.h5</c>.</summary>
    public IReadOnlyList<SlideOfPatient> Slides { get; init; } = [];

    /// <summary>Gets the maximum number of tiles per patient; 0 for all.</summary>
    public int MaxTiles { get; init; }

    /// <summary>Gets the seed for selecting tiles if a patient has more than <see cref="MaxTiles"/>.</summary>
    public ulong Seed { get; init; }

    /// <summary>Gets the memory for cached features in bytes. Default: 1 GiB; 0 to disable.</summary>
    public long CacheBytes { get; init; } = 1L << 30;
}
