using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace Lamella.Demo;

/// <summary>
/// Paints a square of stained tissue: amounts of haematoxylin and eosin per pixel, then the light that passes through them (Beer and
/// Lambert) in the hospital's colours. Not thread-safe.
/// </summary>
/// <param name="hospital">The hospital whose stain and scanner are simulated.</param>
/// <param name="side">Side in pixels.</param>
/// <param name="scale">Pixels per micrometre.</param>
internal sealed class StainBlock(HospitalProfile hospital, int side, float scale = 1)
{
    private const int TransmissionSteps = 2048;
    private const float MaxDensity = 4;
    private static readonly float[] Transmission =
        [.. Enumerable.Range(0, TransmissionSteps + 1).Select(i => (float)Math.Pow(10, -i * MaxDensity / TransmissionSteps))];
    private readonly float blur = hospital.Blur * scale;

    // The sensor's noise for each sum of two uniform numbers of five bits, which has a triangular distribution.
    private readonly float[] sensorNoise = [.. Enumerable.Range(0, 63).Select(sum => (sum - 31f) / 31f * hospital.Noise)];

    // The grain of chromatin is five times as fine as that of fibres.
    private readonly int[] fineGrain = [.. Enumerable.Range(0, side).Select(at => at * 5 % side)];

    public float[] Haematoxylin { get; } = new float[side * side];

    public float[] Eosin { get; } = new float[side * side];

    /// <summary>Gets noise in [-1, 1] for the grain of fibres and chromatin.</summary>
    public float[] Noise { get; } = new float[side * side];

    /// <summary>Paints a nucleus, or the part of it inside the square.</summary>
    /// <param name="cx">Centre in pixels from the square's left edge; may be outside.</param>
    /// <param name="cy">Centre in pixels from the square's upper edge; may be outside.</param>
    /// <param name="a">First half-axis in pixels.</param>
    /// <param name="b">Second half-axis in pixels.</param>
    /// <param name="angle">Direction of the first half-axis in radians.</param>
    /// <param name="amount">Amount of haematoxylin.</param>
    /// <param name="grain">Variation of the chromatin.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Stamp(float cx, float cy, float a, float b, double angle, float amount, float grain)
    {
        var (cos, sin) = ((float)Math.Cos(angle), (float)Math.Sin(angle));
        var (reach, shorter) = (Math.Max(a, b) + blur + 1, Math.Min(a, b));
        int x0 = Math.Max(0, (int)(cx - reach)), x1 = Math.Min(side - 1, (int)(cx + reach)), y0 = Math.Max(0, (int)(cy - reach)),
            y1 = Math.Min(side - 1, (int)(cy + reach));
        for (var y = y0; y <= y1; y++)
        {
            for (var x = x0; x <= x1; x++)
            {
                float u = (((x - cx) * cos) + ((y - cy) * sin)) / a, v = (((y - cy) * cos) - ((x - cx) * sin)) / b;
                // Approximate distance to the edge in pixels, softened by the blur.
                var inside = (1 - MathF.Sqrt((u * u) + (v * v))) * shorter;
                var cover = float.MinNative((inside / blur) + 0.5f, 1);
                if (cover <= 0)
                    continue;
                var at = (y * side) + x;
                var chromatin = 1 + (grain * Noise[(fineGrain[y] * side) + fineGrain[x]]);
                Haematoxylin[at] = float.MaxNative(Haematoxylin[at], cover * amount * chromatin);
                Eosin[at] *= 1 - (0.5f * cover);
            }
        }
    }

    /// <summary>Converts the stain to pixels, with sensor noise.</summary>
    /// <param name="stream">Source of the noise.</param>
    /// <param name="depth">Relative thickness of the section.</param>
    /// <param name="rgb">side * side * 3 bytes.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Expose(ref RandomStream stream, float depth, Span<byte> rgb)
    {
        Vector128<float> h = Channels(hospital.Haematoxylin), e = Channels(hospital.Eosin), glass = Channels(hospital.Glass);
        float[] dyes = Haematoxylin, counters = Eosin, transmission = Transmission, noise = sensorNoise;
        for (int i = 0, at = 0; i < dyes.Length; i++, at += 3)
        {
            var density = (h * (dyes[i] * depth)) + (e * (counters[i] * depth));
            var step = Truncate(density * (TransmissionSteps / MaxDensity), TransmissionSteps);
            var bits = stream.NextUInt32();
            var sums = (bits & 0x1F07C1F) + ((bits >> 5) & 0x1F07C1F);
            var light = glass * Vector128.Create(transmission[step[0]], transmission[step[1]], transmission[step[2]], 0);
            var grain = Vector128.Create(noise[sums & 63], noise[(sums >> 10) & 63], noise[sums >> 20], 0);
            var pixel = Truncate(light + grain + Vector128.Create(0.5f), byte.MaxValue);
            (rgb[at], rgb[at + 1], rgb[at + 2]) = ((byte)pixel[0], (byte)pixel[1], (byte)pixel[2]);
        }
    }

    /// <summary>A triangle wave of period 2 pi in [-1, 1]. Unlike a sine, it gives the same bytes on every processor.</summary>
    public static float Wave(float phase) => Wave(Vector128.Create(phase)).ToScalar();

    /// <inheritdoc cref="Wave(float)"/>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector128<float> Wave(Vector128<float> phase)
    {
        var turn = phase * 0.15915494f;
        return (4 * Vector128.Abs(turn - Vector128.Floor(turn + Vector128.Create(0.5f)))) - Vector128<float>.One;
    }

    private static Vector128<float> Channels(float[] colour) => Vector128.Create(colour[0], colour[1], colour[2], 0);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector128<int> Truncate(Vector128<float> values, int max) =>
        Vector128.Clamp(Vector128.ConvertToInt32Native(values), Vector128<int>.Zero, Vector128.Create(max));
}
