namespace Lamella.Pathology;

/// <summary>The figures of an <see cref="InputScaling"/>: (value / range - mean) / deviation.</summary>
/// <param name="Name">Its name in feature contracts, which never changes.</param>
/// <param name="Mean">Mean of each channel.</param>
/// <param name="Deviation">Standard deviation of each channel.</param>
internal sealed record PixelScale(string Name, float Range, float[] Mean, float[] Deviation)
{
    public static PixelScale Of(InputScaling scaling) => scaling switch
    {
        InputScaling.Raw => new("0..255", 1, [0, 0, 0], [1, 1, 1]),
        InputScaling.ImageNet => new("imagenet", 255, [0.485f, 0.456f, 0.406f], [0.229f, 0.224f, 0.225f]),
        InputScaling.Unit => new("0..1", 255, [0, 0, 0], [1, 1, 1]),
        InputScaling.HOptimus => new("h-optimus", 255, [0.707223f, 0.578729f, 0.703617f], [0.211883f, 0.230117f, 0.177517f]),
        InputScaling.Clip => new("clip", 255, [0.48145466f, 0.4578275f, 0.40821073f], [0.26862954f, 0.26130258f, 0.27577711f]),
        InputScaling.Half => new("half", 255, [0.5f, 0.5f, 0.5f], [0.5f, 0.5f, 0.5f]),
        InputScaling.Lunit => new("lunit", 255, [0.70322989f, 0.53606487f, 0.66096631f], [0.21716536f, 0.26081574f, 0.20723464f]),
        InputScaling.Hibou => new("hibou", 255, [0.7068f, 0.5755f, 0.722f], [0.195f, 0.2316f, 0.1816f]),
        _ => throw new ArgumentOutOfRangeException(nameof(scaling)),
    };

    /// <summary>Gets whether another has the same figures.</summary>
    public bool Matches(PixelScale other) =>
        Range == other.Range && Mean.SequenceEqual(other.Mean) && Deviation.SequenceEqual(other.Deviation);

    /// <summary>Calculates what the encoder gets for each value from 0 to 255 of a channel.</summary>
    public float[] Table(int channel) =>
        [.. Enumerable.Range(0, 256).Select(value => ((value / Range) - Mean[channel]) / Deviation[channel])];
}
