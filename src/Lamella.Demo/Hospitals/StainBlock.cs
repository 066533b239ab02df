using System.Buffers.Binary;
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
    // Four pixels are painted at a time. The same operations in the same order give the same bytes on every processor.
    private const int Lanes = 4;
    private const int TransmissionSteps = 2048;
    private const float MaxDensity = 4;
    private static readonly float[] Transmission =
        [.. Enumerable.Range(0, TransmissionSteps + 1).Select(i => (float)Math.Pow(10, -i * MaxDensity / TransmissionSteps))];
    private readonly float blur = hospital.Blur * scale;

    // The random bits of the sensor's noise, one number for each pixel.
    private readonly uint[] sensorBits = new uint[side * side];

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
            var grainRow = Noise.AsSpan(fineGrain[y] * side, side);
            for (var next = x0; next <= x1; next += Lanes)
            {
                // At the right edge the four pixels move left, and those that were painted already are skipped.
                var x = Math.Min(next, side - Lanes);
                var columns = Vector128.CreateSequence(x, 1);
                var isNew = Vector128.GreaterThanOrEqual(columns, Vector128.Create(next))
                    & Vector128.LessThanOrEqual(columns, Vector128.Create(x1));

                var across = Vector128.ConvertToSingle(columns) - Vector128.Create(cx);
                var u = ((across * cos) + Vector128.Create((y - cy) * sin)) / a;
                var v = (Vector128.Create((y - cy) * cos) - (across * sin)) / b;
                // Approximate distance to the edge in pixels, softened by the blur.
                var inside = (Vector128<float>.One - Vector128.Sqrt((u * u) + (v * v))) * shorter;
                var cover = Vector128.MinNative((inside / blur) + Vector128.Create(0.5f), Vector128<float>.One);
                var isCovered = isNew.AsSingle() & Vector128.GreaterThan(cover, Vector128<float>.Zero);
                if (isCovered.AsInt32() == Vector128<int>.Zero)
                    continue;

                var noise = Gather(grainRow, Vector128.Create(fineGrain, x));
                var chromatin = Vector128<float>.One + (grain * noise);
                var at = (y * side) + x;
                var dye = Vector128.Create(Haematoxylin, at);
                var darkened = Vector128.MaxNative(dye, cover * amount * chromatin);
                Vector128.ConditionalSelect(isCovered, darkened, dye).CopyTo(Haematoxylin, at);
                var displaced = isCovered & (0.5f * cover);
                (Vector128.Create(Eosin, at) * (Vector128<float>.One - displaced)).CopyTo(Eosin, at);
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
        stream.Fill(sensorBits);
        var red = new Channel(hospital, 0);
        var green = new Channel(hospital, 1);
        var blue = new Channel(hospital, 2);
        var withoutFourthBytes = Vector128.Create((byte)0, 1, 2, 4, 5, 6, 8, 9, 10, 12, 13, 14, 0, 0, 0, 0);
        for (var next = 0; next < sensorBits.Length; next += Lanes)
        {
            // The last four pixels may overlap those before, which come out the same again.
            var at = Math.Min(next, sensorBits.Length - Lanes);
            var dye = Vector128.Create(Haematoxylin, at) * depth;
            var counter = Vector128.Create(Eosin, at) * depth;

            // Each channel has ten bits, and adds their two halves.
            var bits = Vector128.Create(sensorBits, at).AsInt32();
            var halves = Vector128.Create(0x1F07C1F);
            var sums = (bits & halves) + ((bits >>> 5) & halves);

            var pixels = red.Expose(dye, counter, sums)
                | (green.Expose(dye, counter, sums >>> 10) << 8)
                | (blue.Expose(dye, counter, sums >>> 20) << 16);
            var packed = Vector128.Shuffle(pixels.AsByte(), withoutFourthBytes);
            var target = rgb.Slice(at * 3, Lanes * 3);
            BinaryPrimitives.WriteUInt64LittleEndian(target, packed.AsUInt64()[0]);
            BinaryPrimitives.WriteUInt32LittleEndian(target[sizeof(ulong)..], packed.AsUInt32()[2]);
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

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector128<float> Gather(ReadOnlySpan<float> values, Vector128<int> places) =>
        Vector128.Create(values[places[0]], values[places[1]], values[places[2]], values[places[3]]);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector128<int> Truncate(Vector128<float> values, int max) =>
        Vector128.Clamp(Vector128.ConvertToInt32Native(values), Vector128<int>.Zero, Vector128.Create(max));

    /// <summary>How the hospital's scanner sees red, green or blue.</summary>
    private readonly struct Channel(HospitalProfile hospital, int index)
    {
        private readonly float haematoxylin = hospital.Haematoxylin[index];
        private readonly float eosin = hospital.Eosin[index];
        private readonly float glass = hospital.Glass[index];
        private readonly float noise = hospital.Noise;
        private readonly float[] transmission = Transmission;

        /// <param name="sums">In its lowest six bits, the sum of two uniform numbers of five bits: a triangular distribution.</param>
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public Vector128<int> Expose(Vector128<float> dye, Vector128<float> counter, Vector128<int> sums)
        {
            var density = (haematoxylin * dye) + (eosin * counter);
            var steps = Truncate(density * (TransmissionSteps / MaxDensity), TransmissionSteps);
            var light = glass * Gather(transmission, steps);
            var sum = Vector128.ConvertToSingle(sums & Vector128.Create(63));
            var grain = (sum - Vector128.Create(31f)) / 31f * noise;
            return Truncate(light + grain + Vector128.Create(0.5f), byte.MaxValue);
        }
    }
}
