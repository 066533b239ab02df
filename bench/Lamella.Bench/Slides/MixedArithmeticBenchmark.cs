using System.Numerics.Tensors;

namespace Lamella.Bench;

/// <summary>
/// Measures what a model loses if some hospitals encode in 8 bits and others do not. The model is a ridge regression on each patient's mean
/// features, and all cases share their folds.
/// </summary>
internal sealed class MixedArithmeticBenchmark : IBenchmark
{
    private const int TileSize = 50;
    private const double PositiveShare = 0.25;

    public string Name => "mixed";

    public string Summary => "DINOv2-S on the patients of IDC: a model's loss where hospitals use 8 bits, float32 or both";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        if (RealData.Find("dinov2-small") is not { } weights || RealData.Find("idc") is not { } data)
            return [BenchmarkRow.Plain("mixed/needs dinov2-small and idc in LAMELLA_DATA", null, "")];

        // A GPU gives float32 sooner. Its runtime must be loaded first.
        var runtime = EncoderRuntime.Find(EncoderDevice.Auto);
        if (runtime is not null)
            CudaRuntime.Load(runtime);
        var registry = new EncoderRegistry(Path.Combine(scratch, "encoders"));
        var added = registry.Add(weights, "Apache-2.0").Encoder;
        var patients = ReadPatients(data);
        using var float32 = BareEncoder.Open(registry, added, EncoderPrecision.Float32, TileSize, runtime);
        using var eightBits = BareEncoder.Open(registry, added, EncoderPrecision.Fast8, TileSize);
        var exact = patients.ConvertAll(patient => Average(float32.EncodeAll(patient.Tiles)));
        var rounded = patients.ConvertAll(patient => Average(eightBits.EncodeAll(patient.Tiles)));

        float[] labels = [.. patients.Select(patient => patient.Label)];
        var baseline = LinearProbe.CrossValidate(exact, labels);
        List<BenchmarkRow> rows = [BenchmarkRow.Plain("mixed/AUC in float32", 1000 * baseline, "thousandths")];
        AddCase("trained in float32", _ => false);
        AddCase("trained in 8 bits", _ => true);
        AddCase("one of three hospitals in 8 bits", i => patients[i].Block == "2");

        // One hospital has four fifths of the positive patients and a fifth of the others. The other has the rest.
        bool IsAtSickerHospital(int i) => (labels[i] == 1) != (i % 5 == 0);
        AddCase("8 bits where 80 % are positive", IsAtSickerHospital);
        AddCase("8 bits where 20 % are positive", i => !IsAtSickerHospital(i));
        rows.Add(BenchmarkRow.Plain("mixed/AUC of telling a bag's arithmetic", 1000 * TellApart(exact, rounded), "thousandths"));
        return rows;

        void AddCase(string name, Func<int, bool> isRounded)
        {
            var (auc, shift) = Test(exact, rounded, labels, isRounded);
            rows.Add(BenchmarkRow.AtMost($"mixed/{name}, loss of AUC", 1000 * (baseline - auc), "thousandths", 5));
            rows.Add(BenchmarkRow.Plain($"mixed/{name}, shift of the mean risk", 1000 * shift, "thousandths"));
        }
    }

    /// <summary>Tests in float32, in 8 bits, and in each patient's own arithmetic.</summary>
    /// <returns>The lowest of the three AUCs, and by how much 8 bits raise the mean risk.</returns>
    private static (double Auc, double Shift) Test(List<float[]> exact, List<float[]> rounded, float[] labels, Func<int, bool> isRounded)
    {
        List<float[]> own = [.. exact.Select((features, i) => isRounded(i) ? rounded[i] : features)];
        List<float[]>[] versions = [exact, rounded, own];
        var aucs = Array.ConvertAll(versions, _ => new List<double>());
        var shifts = new List<double>();
        foreach (var (training, test) in LinearProbe.Split(labels.Length))
        {
            var model = LinearProbe.Train(own, labels, training);
            foreach (var (version, found) in versions.Zip(aucs))
                found.Add(RocAuc.Of(Array.ConvertAll(test, i => model(version[i])), Array.ConvertAll(test, i => labels[i]))!.Value);
            shifts.AddRange(test.Select(i => ToRisk(model(rounded[i])) - ToRisk(model(exact[i]))));
        }

        return (aucs.Min(found => found.Average()), shifts.Average());
    }

    /// <summary>Trains on both bags of some patients, and tests on both bags of the others.</summary>
    private static double TellApart(List<float[]> exact, List<float[]> rounded)
    {
        List<float[]> both = [.. exact, .. rounded];
        float[] isRounded = [.. both.Select((_, i) => i < exact.Count ? 0f : 1f)];
        int[] ListBags(int[] patients) => [.. patients, .. patients.Select(i => i + exact.Count)];
        return LinearProbe.Split(exact.Count).Average(fold =>
        {
            var model = LinearProbe.Train(both, isRounded, ListBags(fold.Training));
            var test = ListBags(fold.Test);
            return RocAuc.Of(Array.ConvertAll(test, i => model(both[i])), Array.ConvertAll(test, i => isRounded[i]))!.Value;
        });
    }

    private static double ToRisk(float logOdds) => 1 / (1 + Math.Exp(-logOdds));

    private static float[] Average(List<float[]> features)
    {
        var mean = new float[features[0].Length];
        foreach (var tile in features)
            TensorPrimitives.MultiplyAdd(tile, 1f / features.Count, mean, mean);
        return mean;
    }

    /// <summary>The index begins with the columns file, patient, id_block, x, y and label.</summary>
    private static List<Patient> ReadPatients(string folder)
    {
        var decoder = new TileDecoder(folder, TileSize, TileSize);
        var patients = new List<Patient>();
        var index = File.ReadLines(Path.Combine(folder, "index.csv")).Skip(1).Select(line => line.Split(','));
        foreach (var rows in index.GroupBy(row => row[1]))
        {
            var tiles = new List<byte[]>();
            foreach (var row in rows)
            {
                var pixels = new byte[decoder.TileBytes];
                if (decoder.Decode(row[0], pixels))
                    tiles.Add(pixels);
            }

            var isPositive = rows.Count(row => row[5] == "1") >= PositiveShare * rows.Count();
            patients.Add(new Patient(rows.First()[2], isPositive ? 1 : 0, tiles));
        }

        return patients;
    }

    /// <param name="Block">Stands for her hospital.</param>
    private sealed record Patient(string Block, float Label, List<byte[]> Tiles);
}
