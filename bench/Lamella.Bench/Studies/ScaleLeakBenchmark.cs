using System.Numerics.Tensors;
using Rows = System.Collections.Generic.List<System.ReadOnlyMemory<float>>;

namespace Lamella.Bench;

/// <summary>
/// Attacks the noisy sums that scale slides. The attacker holds all slides, and knows every other member and her hospital. It computes how
/// a candidate would move the means and the logarithms of the deviations, and looks for that shift, each weighted by its noise.
/// </summary>
internal sealed class ScaleLeakBenchmark : IBenchmark
{
    /// <summary>The draws from which the attacker learns the noise, and the trials with and without a candidate.</summary>
    private const int KnownDraws = 100, Trials = 1000;

    public string Name => "scale-leak";

    public string Summary => "the members of TCGA breast whom the noisy sums for scaling still reveal, at 10 % false alarms";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        if (RealData.Find("tcga/breast") is not { } source)
            return [];
        var hospitals = ReadHospitals(source).Where(rows => rows.Count >= NoisySums.MinPatients).OrderBy(rows => -rows.Count).ToList();
        return [Attack(hospitals), Attack(hospitals[..2]), Attack(hospitals[..1]), Attack([hospitals[hospitals.Count / 2]])];
    }

    private static IEnumerable<Rows> ReadHospitals(string source)
    {
        var slides = PlainCsv.Read(Path.Combine(source, RawData.HiptTable)).Where(row => row["oncotree_code"] is "IDC" or "ILC");
        return slides.GroupBy(row => row["hospital"])
            .Select(hospital => hospital.GroupBy(row => row["case_id"], row => row["slide_id"]).Select(Pool).ToList());

        ReadOnlyMemory<float> Pool(IEnumerable<string> names)
        {
            var files = names.Select(name => Path.Combine(source, "pt_files", Path.ChangeExtension(name, "pt")));
            var options = new BagReadOptions { Declared = PooledBaseline.Contract };
            var tiles = files.SelectMany(file => BagFile.Read(file, options).Features.ToArray()).ToArray();
            return new PooledBag(new MemoryBag(tiles, PooledBaseline.Contract.Dimension), NoisySums.Pool).GetRow();
        }
    }

    private static ColumnSums Sum(Rows rows, string draw) => NoisySums.Create(rows, rows[0].Length, draw).Slice(..^1);

    private static double[] Observe(IEnumerable<ColumnSums> sums)
    {
        var scale = Standardiser.FromSums(sums);
        return [.. scale.Mean, .. scale.Deviation.Select(deviation => Math.Log(deviation))];
    }

    private BenchmarkRow Attack(List<Rows> hospitals)
    {
        var draws = Enumerable.Range(0, 2 * KnownDraws).Select(d => hospitals.Select((rows, h) => Sum(rows, $"{d} {h}")).ToList()).ToList();
        var known = draws[..KnownDraws].ConvertAll(Observe);
        double[] centre = [.. known[0].Select((_, i) => known.Average(values => values[i]))];
        double[] noise = [.. centre.Select((mean, i) => Math.Sqrt(known.Average(values => Math.Pow(values[i] - mean, 2))))];
        var candidates = hospitals.SelectMany((rows, h) => rows.Select((_, p) => (Hospital: h, Patient: p))).ToList();
        var scores = new MemberScores();
        for (var trial = 0; trial < Trials; trial++)
        {
            var candidate = candidates[trial * candidates.Count / Trials];
            Rows others = [.. hospitals[candidate.Hospital].Where((_, p) => p != candidate.Patient)];
            var knownDraw = trial % KnownDraws;
            double[] shift = [.. ObserveWithout(knownDraw).Select((without, i) => (known[knownDraw][i] - without) / noise[i])];
            scores.Add(Score(Observe(draws[KnownDraws + knownDraw])), isMember: true);
            scores.Add(Score(ObserveWithout(KnownDraws + knownDraw)), isMember: false);

            double[] ObserveWithout(int d) => Observe(draws[d].Select((own, h) => h == candidate.Hospital ? Sum(others, $"{d} {h}") : own));

            // Without the candidate, the score is about standard normal.
            double Score(double[] seen) =>
                shift.Select((step, i) => step * (((seen[i] - centre[i]) / noise[i]) + step)).Sum() / TensorPrimitives.Norm<double>(shift);
        }

        return BenchmarkRow.Plain($"{Name}/{candidates.Count} patients of {hospitals.Count} hospitals", scores.GetPercentFound(), "%");
    }
}
