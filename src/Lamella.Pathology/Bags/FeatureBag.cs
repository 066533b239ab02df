namespace Lamella.Pathology;

/// <summary>One patient's tiles as features: n rows of d numbers, with their positions on the slide. Immutable and thread-safe.</summary>
internal sealed class FeatureBag
{
    /// <summary>Creates a bag. Checks the shapes, but not the values.</summary>
    /// <param name="count">Rows n, at least 1.</param>
    /// <param name="features">n * d numbers, row-major; d is the contract's dimension.</param>
    /// <param name="coordinates">x, y per row in level-0 pixels (n * 2); null if unknown.</param>
    /// <param name="tileLabels">Label per row, for evaluation only; null without labels.</param>
    /// <param name="slideIndex">Index into <paramref name="slides"/> for each row; null for a single slide.</param>
    /// <param name="slides">Names of the slides, in the order they were joined.</param>
    /// <param name="sourceSha256">Hash of the bag's source, to detect changes; empty if unknown.</param>
    public FeatureBag(
        string patientId,
        int count,
        ReadOnlyMemory<float> features,
        FeatureContract contract,
        int[]? coordinates = null,
        byte[]? tileLabels = null,
        int[]? slideIndex = null,
        string[]? slides = null,
        string sourceSha256 = "")
    {
        ArgumentException.ThrowIfNullOrEmpty(patientId);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(count);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(contract.Dimension);
        ArgumentOutOfRangeException.ThrowIfNotEqual(features.Length, checked(count * contract.Dimension));
        ArgumentOutOfRangeException.ThrowIfNotEqual(coordinates?.Length ?? count * 2, count * 2);
        ArgumentOutOfRangeException.ThrowIfNotEqual(tileLabels?.Length ?? count, count);
        ArgumentOutOfRangeException.ThrowIfNotEqual(slideIndex?.Length ?? count, count);
        (PatientId, Count, Features, Contract) = (patientId, count, features, contract);
        (Coordinates, TileLabels, SlideIndex, Slides, SourceSha256) = (coordinates, tileLabels, slideIndex, slides ?? [], sourceSha256);
    }

    public string PatientId { get; }

    /// <summary>Gets the number of rows n.</summary>
    public int Count { get; }

    /// <summary>Gets the number of features per row d.</summary>
    public int Dimension => Contract.Dimension;

    /// <summary>Gets n * d numbers, row-major.</summary>
    public ReadOnlyMemory<float> Features { get; }

    /// <summary>Gets x, y of each tile's top-left corner in level-0 pixels (n * 2); null if unknown.</summary>
    public int[]? Coordinates { get; }

    /// <summary>Gets <see cref="Coordinates"/>, or without them x, y in the file's own unit, for heatmaps; null if unknown.</summary>
    public int[]? Places { get => Coordinates ?? field; init; }

    public FeatureContract Contract { get; }

    /// <summary>Gets the label per row, for evaluation only and never for training; null without labels.</summary>
    public byte[]? TileLabels { get; }

    /// <summary>Gets the index into <see cref="Slides"/> for each row; null for a single slide.</summary>
    public int[]? SlideIndex { get; }

    /// <summary>Gets the names of the joined slides; empty if unknown.</summary>
    public IReadOnlyList<string> Slides { get; }

    /// <summary>Gets a name for each slide: a bag that names none is one slide, named like its patient.</summary>
    public IReadOnlyList<string> SlideNames => Slides.Count > 0 ? Slides : [PatientId];

    /// <summary>Gets the hash of the bag's source; empty if unknown.</summary>
    public string SourceSha256 { get; }

    /// <inheritdoc cref="BagHeader.Arithmetic"/>
    public string Arithmetic { get; init; } = "";

    /// <summary>Gets the d features of row <paramref name="tile"/>.</summary>
    public ReadOnlySpan<float> Row(int tile) => Features.Span.Slice(tile * Dimension, Dimension);
}
