namespace Lamella.Bench;

/// <summary>Measures what fast8 loses, with real weights and real tiles.</summary>
internal sealed class PrecisionBenchmark : IBenchmark
{
    private const int TileSize = 96;

    public string Name => "precision";

    public string Summary => "DINOv2-S on the tiles of PatchCamelyon: features and AUC in fast8, against float32";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        if (RealData.Find("dinov2-small") is not { } weights || RealData.Find("pcam") is not { } data)
            return [BenchmarkRow.Plain("precision/needs dinov2-small and pcam in LAMELLA_DATA", null, "")];
        var rows = File.ReadLines(Path.Combine(data, "labels.csv")).Skip(1).Select(line => line.Split(',')).ToArray();
        var labels = Array.ConvertAll(rows, row => float.Parse(row[1], CultureInfo.InvariantCulture));
        var decoder = new TileDecoder(data, TileSize, TileSize);
        var tiles = Array.ConvertAll(rows, _ => new byte[decoder.TileBytes]);
        for (var i = 0; i < rows.Length; i++)
            decoder.Decode(rows[i][0], tiles[i]);

        var registry = new EncoderRegistry(Path.Combine(scratch, "encoders"));
        var added = registry.Add(weights, "Apache-2.0").Encoder;
        using var float32 = BareEncoder.Open(registry, added, EncoderPrecision.Float32, TileSize);
        using var fast8 = BareEncoder.Open(registry, added, EncoderPrecision.Fast8, TileSize);
        var exact = float32.EncodeAll(tiles);
        var fast = fast8.EncodeAll(tiles);
        var exactAuc = LinearProbe.CrossValidate(exact, labels);
        var fastAuc = LinearProbe.CrossValidate(fast, labels);
        var cosine = CentredCosine.Mean(fast, exact);
        return
        [
            BenchmarkRow.Plain("precision/mean centred cosine", 1000 * cosine, "thousandths"),
            BenchmarkRow.AtMost("precision/1 - mean centred cosine", 1000 * (1 - cosine), "thousandths", 30),
            BenchmarkRow.Plain("precision/AUC in float32", 1000 * exactAuc, "thousandths"),
            BenchmarkRow.Plain("precision/AUC in fast8", 1000 * fastAuc, "thousandths"),
            BenchmarkRow.AtMost("precision/difference of the AUCs", 1000 * Math.Abs(fastAuc - exactAuc), "thousandths", 3),
        ];
    }
}
