using Row = System.Collections.Generic.OrderedDictionary<string, string>;

namespace Lamella.Bench;

/// <summary>
/// What a practitioner gets for a TCGA subtype with all training patients in one place: a <see cref="PlainRidge"/> on age, sex and the
/// mean of each feature. It takes its patients from the table, and nothing from the study.
/// </summary>
/// <param name="column">The column that says who is held out.</param>
/// <param name="heldOut">Its cells for those patients.</param>
internal sealed class PooledBaseline(string column, params string[] heldOut)
{
    public static readonly FeatureContract Contract =
        new() { EncoderSha256 = RawData.HiptEncoder, MicronsPerPixel = 0, TileSize = 0, Preprocessing = "unknown", Dimension = 192 };

    /// <summary>Measures the AUC of the held-out patients.</summary>
    public Figure Measure(string folder)
    {
        var rows = PlainCsv.Read(Path.Combine(folder, RawData.HiptTable));
        var classes = rows.Select(row => row["oncotree_code"]).Distinct().ToList();
        var isHeldOut = rows.ToLookup(row => heldOut.Contains(row[column]));

        var model = PlainRidge.Tune(ReadPatients(isHeldOut[false]), classes.Count);
        var tested = ReadPatients(isHeldOut[true]).ConvertAll(one => new TestedPatient(one.Outcome, Time: null, model.Predict(one.Inputs)));
        var auc = PlainMetrics.Concordance([tested], isStratified: false)!.Value;
        var hospitals = isHeldOut[true].DistinctBy(row => row["hospital"]).Count();
        return new Figure(auc, new GroupSize(hospitals, tested.Count));

        List<PlainRidge.Sample> ReadPatients(IEnumerable<Row> some) =>
        [
            .. some.GroupBy(row => row["case_id"])
                .Select(slides => new PlainRidge.Sample(ReadInputs(folder, [.. slides]), classes.IndexOf(slides.First()["oncotree_code"]))),
        ];
    }

    private static double[] ReadInputs(string folder, List<Row> slides)
    {
        var tiles = new List<float[]>();
        foreach (var slide in slides)
        {
            var file = Path.Combine(folder, RawData.HiptBags, Path.ChangeExtension(slide["slide_id"], "pt"));
            var bag = BagFile.Read(file, new BagReadOptions { Declared = Contract });
            tiles.AddRange(bag.Features.ToArray().Chunk(bag.Dimension));
        }

        var means = Enumerable.Range(0, Contract.Dimension).Select(feature => tiles.Average(tile => (double)tile[feature]));
        return [.. means, ParseNumber(slides[0]["age"]), ParseNumber(slides[0]["is_female"])];
    }

    private static double ParseNumber(string cell) => cell.Length == 0 ? double.NaN : double.Parse(cell);
}
