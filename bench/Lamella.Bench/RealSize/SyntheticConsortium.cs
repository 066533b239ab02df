using System.Numerics.Tensors;
using PureHDF;

namespace Lamella.Bench;

/// <summary>
/// Writes tables and float16 bags of synthetic patients at some hospitals. A tile is a kind of tissue, plus offsets of hospital and
/// patient, plus noise. Responders have a rare kind in 1 % of their tiles; a tenth of the outcomes is wrong.
/// </summary>
internal sealed class SyntheticConsortium(ulong seed, int meanTiles, int dimension = SyntheticConsortium.Dimension)
{
    public const int Dimension = 768;

    private const int CommonKinds = 12, TileSize = 224, TilesPerRow = 64;

    private readonly float[][] kinds = [.. Draw(seed, "kinds", (CommonKinds + 1) * dimension, 0.5).Chunk(dimension)];

    /// <summary>Normal values to choose from, which is much faster than drawing each.</summary>
    private readonly float[] noise = Draw(seed, "noise", 1 << 16, 0.7);

    public static IReadOnlyList<(string Name, int Patients)> Hospitals { get; } =
        [("alder", 360), ("birch", 150), ("cedar", 80), ("elm", 60)];

    /// <summary>Writes <c>HOSPITAL/clinical.csv</c> and <c>HOSPITAL/bags</c>.</summary>
    public void Write(string folder, IEnumerable<(string Name, int Patients)> hospitals)
    {
        foreach (var (hospital, patients) in hospitals)
        {
            var bags = Directory.CreateDirectory(Path.Combine(folder, hospital, "bags")).FullName;
            var rows = AllCores.Select([.. Enumerable.Range(0, patients)], i => WritePatient(bags, hospital, $"{hospital}{i:000}"));
            File.WriteAllLines(Path.Combine(folder, hospital, "clinical.csv"), ["patient_id,age,response", .. rows]);
        }
    }

    private static float[] Draw(ulong seed, string name, int count, double deviation)
    {
        var stream = new RandomStream(seed, name, "normal", 0);
        return [.. Enumerable.Range(0, count).Select(_ => (float)(deviation * stream.NextGaussian()))];
    }

    /// <summary>Writes a bag and returns the patient's row of the table.</summary>
    private string WritePatient(string folder, string hospital, string patient)
    {
        var stream = new RandomStream(seed, patient, "patient", 0);
        var (count, hasRare) = ((int)(meanTiles * (0.5 + stream.NextDouble())), stream.NextDouble() < 0.4);
        var row = $"{patient},{30 + stream.NextInt(50)},{(hasRare != stream.NextDouble() < 0.1 ? "yes" : "no")}";

        // Uniform cuts divide the tiles among the common kinds, so that every mixture is equally likely.
        double[] cuts = [.. Enumerable.Range(1, CommonKinds - 1).Select(_ => stream.NextDouble() * count)];
        int[] tiles = [.. Enumerable.Range(0, count).Select(tile => cuts.Count(cut => cut < tile))];
        tiles.AsSpan(0, hasRare ? Math.Max(2, count / 100) : 0).Fill(CommonKinds);
        stream.Shuffle(tiles.AsSpan());
        long[] places =
            [.. Enumerable.Range(0, count).SelectMany(i => new long[] { i % TilesPerRow * TileSize, i / TilesPerRow * TileSize })];
        new H5File
        {
            ["features"] = new H5Dataset(DrawFeatures(hospital, patient, tiles), fileDims: [(ulong)count, (ulong)dimension]),
            ["coords"] = new H5Dataset(places, fileDims: [(ulong)count, 2]),
        }.Write(Path.Combine(folder, patient + ".h5"), new H5WriteOptions(PreferCompactDatasetLayout: false));
        return row;
    }

    private Half[] DrawFeatures(string hospital, string patient, int[] tiles)
    {
        var stream = new RandomStream(seed, patient, "tiles", 0);
        var (features, row, offset) = (new Half[tiles.Length * dimension], new float[dimension], new float[dimension]);
        TensorPrimitives.Add(Draw(seed, hospital, dimension, 0.2), Draw(seed, patient, dimension, 0.2), offset);
        foreach (var (tile, kind) in tiles.Index())
        {
            TensorPrimitives.Add(kinds[kind], offset, row);
            for (var c = 0; c < dimension; c += 2)
            {
                var bits = stream.NextUInt32();
                row[c] += noise[bits >> 16];
                row[c + 1] += noise[bits & ushort.MaxValue];
            }

            TensorPrimitives.ConvertToHalf(row, features.AsSpan(tile * dimension));
        }

        return features;
    }
}
