using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>What a trial on a few slides predicts for the rest of an extraction.</summary>
/// <param name="Slides">Slides that remain to be extracted; for an archive, an estimate.</param>
/// <param name="Tiles">The estimated number of their tiles.</param>
/// <param name="Time">The estimated time for them.</param>
/// <param name="Cosine">The mean centred cosine between 8 bits and float32 on some of the tiles; null if they were not compared.</param>
internal sealed record ExtractionTrial(int Slides, long Tiles, TimeSpan Time, double? Cosine)
{
    /// <summary>The lowest <see cref="Cosine"/> with which an extraction in 8 bits begins.</summary>
    public const double MinCosine = 0.9;

    /// <summary>Gets whether TF32 hardly changes the features of these slides, so that an NVIDIA card may use its tensor cores.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AllowsTf32 { get; init; }
}
