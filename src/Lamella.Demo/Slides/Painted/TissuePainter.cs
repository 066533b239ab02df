using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace Lamella.Demo;

/// <summary>
/// Paints any square of a slide of H&amp;E-like tissue from a plan. Fibres, gaps and nuclei depend only on their position, so squares fit
/// together without seams. Normal tissue also has dark cells, so that darkness alone does not reveal a lesion.
/// </summary>
internal sealed class TissuePainter : IRegionPainter
{
    private readonly HospitalProfile hospital;
    private readonly TissuePlan plan;
    private readonly float scale;
    private readonly TissueField tissue;
    private readonly NucleusField nuclei;
    private readonly LatticeNoise grain, fineGrain, bend, clearing;
    private readonly (float X, float Y) fibre;
    private readonly ConcurrentBag<Scratch> spare = [];

    /// <param name="hospital">The hospital whose stain and scanner are simulated.</param>
    /// <param name="plan">What to paint.</param>
    /// <param name="micronsPerPixel">Resolution in um/px.</param>
    public TissuePainter(HospitalProfile hospital, TissuePlan plan, double micronsPerPixel)
    {
        (this.hospital, this.plan, scale) = (hospital, plan, (float)(1 / micronsPerPixel));
        tissue = new TissueField(plan.Tissue, plan.Key, 3 * scale);
        nuclei = new NucleusField(plan, scale);
        (grain, fineGrain) = (new LatticeNoise(plan.Key + 2, Pixels(12)), new LatticeNoise(plan.Key + 3, Pixels(4)));
        (bend, clearing) = (new LatticeNoise(plan.Key + 4, Pixels(150)), new LatticeNoise(plan.Key + 5, Pixels(70)));
        var stream = new RandomStream(plan.Key, 0);
        var angle = stream.NextDouble() * Math.PI;
        fibre = ((float)Math.Cos(angle) * 0.5f / scale, (float)Math.Sin(angle) * 0.5f / scale);
    }

    public (byte Red, byte Green, byte Blue) Ground => ((byte)hospital.Glass[0], (byte)hospital.Glass[1], (byte)hospital.Glass[2]);

    public bool Paint(int x, int y, int side, Span<byte> rgb)
    {
        if (!spare.TryTake(out var scratch) || scratch.Side != side)
            scratch = new Scratch(hospital, side, scale);
        var any = tissue.Fill(scratch.Tissue, x, y, side);
        if (any)
        {
            PaintStroma(scratch, x, y);
            nuclei.Stamp(scratch.Block, x, y, side);
            Multiply(scratch.Block.Haematoxylin, scratch.Tissue);
            Multiply(scratch.Block.Eosin, scratch.Tissue);
            var stream = new RandomStream(plan.Key + 6, ((ulong)(uint)y << 32) | (uint)x);
            scratch.Block.Expose(ref stream, plan.Depth, rgb);
        }

        spare.Add(scratch);
        return any;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Multiply(float[] values, float[] factors)
    {
        for (var at = 0; at < values.Length; at += Vector128<float>.Count)
            (Vector128.Create(values, at) * Vector128.Create(factors, at)).CopyTo(values, at);
    }

    /// <summary>Paints four pixels at a time; the side of a stored tile is a multiple of 16.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void PaintStroma(Scratch scratch, int x, int y)
    {
        var side = scratch.Side;
        float[] noise = scratch.Block.Noise, slow = scratch.Slow, open = scratch.Open;
        Array.Clear(noise);
        Array.Clear(slow);
        Array.Clear(open);
        grain.AddTo(noise, x, y, side, 0.65f);
        fineGrain.AddTo(noise, x, y, side, 0.35f);
        bend.AddTo(slow, x, y, side, 1);
        clearing.AddTo(open, x, y, side, 1);
        for (var row = 0; row < side; row++)
        {
            var down = Vector128.Create((y + row) * fibre.Y);
            for (var column = 0; column < side; column += Vector128<float>.Count)
            {
                var at = (row * side) + column;
                Vector128<float> fine = Vector128.Create(noise, at), bent = Vector128.Create(slow, at);
                var across = Vector128.ConvertToSingle(Vector128.CreateSequence(x + column, 1)) * fibre.X;
                var wave = StainBlock.Wave(across + down + (4 * fine) + (9 * bent));
                (Vector128.Create(0.30f) + (0.07f * bent) + (0.10f * fine) + (0.06f * wave)).CopyTo(scratch.Block.Eosin, at);
                (Vector128.Create(0.05f) + (0.03f * fine)).CopyTo(scratch.Block.Haematoxylin, at);
                // Gaps show the glass, as in ducts and fat.
                var closed = ((Vector128.Create(0.62f) - Vector128.Create(open, at) + (0.16f * fine)) * 12) + Vector128.Create(0.5f);
                (Vector128.Create(scratch.Tissue, at) * Vector128.ClampNative(closed, Vector128.Create(0.03f), Vector128<float>.One))
                    .CopyTo(scratch.Tissue, at);
            }

            for (var column = 0; hospital.Ink > 0 && column < side; column++)
            {
                if (plan.Lesions.Cells[(x + column) / plan.Tissue.Cell, (y + row) / plan.Tissue.Cell])
                    scratch.Block.Eosin[(row * side) + column] += hospital.Ink;
            }
        }
    }

    private int Pixels(float microns) => Math.Max(2, (int)MathF.Round(microns * scale));

    /// <summary>Buffers for painting one square.</summary>
    private sealed class Scratch(HospitalProfile hospital, int side, float scale)
    {
        public int Side => side;

        public StainBlock Block { get; } = new(hospital, side, scale);

        public float[] Tissue { get; } = new float[side * side];

        public float[] Slow { get; } = new float[side * side];

        public float[] Open { get; } = new float[side * side];
    }
}
