using System.Runtime.InteropServices;

namespace Lamella.Worker;

/// <summary>The state of a local or pooled arm after a unit of training.</summary>
/// <param name="Units">Completed units.</param>
/// <param name="Step">Completed steps.</param>
/// <param name="Weights">The current weights.</param>
/// <param name="Optimiser">The optimiser's state.</param>
/// <param name="Best">The weights with the lowest validation loss; empty without early stopping.</param>
/// <param name="Curve">The learning curve.</param>
internal sealed record TrainingCheckpoint(int Units, long Step, float[] Weights, OptimiserState? Optimiser, float[] Best,
    IReadOnlyList<CurvePoint> Curve)
{
    public void Write(Stream stream)
    {
        using var writer = new BinaryWriter(stream, System.Text.Encoding.UTF8, leaveOpen: true);
        writer.Write(Units);
        writer.Write(Step);
        writer.Write(Optimiser?.Steps ?? -1);
        foreach (var array in new[] { Weights, Optimiser?.First ?? [], Optimiser?.Second ?? [], Best })
        {
            writer.Write(array.Length);
            writer.Write(MemoryMarshal.AsBytes(array.AsSpan()));
        }

        writer.Write(Curve.Count);
        foreach (var p in Curve)
        {
            writer.Write(p.Unit);
            writer.Write(p.Loss);
            writer.Write(p.HoldoutLoss ?? double.NaN);
            writer.Write(double.NaN); // Earlier versions had a fourth number.
        }
    }

    /// <summary>Reads a checkpoint; returns null if the file is missing.</summary>
    public static TrainingCheckpoint? Read(string path)
    {
        if (!File.Exists(path))
            return null;
        using var reader = new BinaryReader(File.OpenRead(path));
        float[] Array()
        {
            var values = new float[reader.ReadInt32()];
            reader.BaseStream.ReadExactly(MemoryMarshal.AsBytes(values.AsSpan()));
            return values;
        }

        static double? Number(double value) => double.IsNaN(value) ? null : value;
        var (units, step, moments) = (reader.ReadInt32(), reader.ReadInt64(), reader.ReadInt64());
        var (weights, first, second, best) = (Array(), Array(), Array(), Array());
        var curve = Enumerable.Range(0, reader.ReadInt32())
            .Select(_ =>
            {
                var point = new CurvePoint(reader.ReadInt32(), reader.ReadDouble(), Number(reader.ReadDouble()));
                reader.ReadDouble();
                return point;
            }).ToList();
        return new TrainingCheckpoint(units, step, weights, moments < 0 ? null : new OptimiserState(moments, first, second), best, curve);
    }
}
