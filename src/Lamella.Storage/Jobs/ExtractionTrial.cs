using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>What a trial on a few slides predicts for the rest of an extraction.</summary>
/// <param name="Slides">Slides that remain to be extracted; for an archive, an estimate.</param>
/// <param name="Tiles">The estimated number of their tiles.</param>
/// <param name="Time">The estimated time for them.</param>
/// <param name="Cosine">The mean centred cosine to float32 on some of the tiles; null if they were not compared.</param>
internal sealed record ExtractionTrial(int Slides, long Tiles, TimeSpan Time, double? Cosine)
{
    /// <summary>The lowest <see cref="Cosine"/> with which an extraction begins.</summary>
    public const double MinCosine = 0.9;

    /// <summary>What a hospital does if it is lower.</summary>
    public const string Remedy = "A GPU comes closer to float32 than a processor does. Otherwise ask the study's researcher for the "
        + "precision float32, which all hospitals must then use.";

    /// <inheritdoc cref="ExtractionPace.Device"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Device { get; init; }
}
