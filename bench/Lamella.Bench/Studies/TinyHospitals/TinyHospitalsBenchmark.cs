using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>Finds out what the federated network loses to the pooled one where hospitals are tiny and differ in outcome.</summary>
internal sealed class TinyHospitalsBenchmark : IBenchmark
{
    private const ulong Seeds = 4;

    private static readonly Variant[] Variants =
    [
        new("drafted", IsDealt: false),
        new("slow bias", IsDealt: false, "models.network.model.clinicalSpeed=1", "baselines.pooled=false"),
        new("dealt", IsDealt: true),
    ];

    public string Name => "tiny-hospitals";

    public string Summary => "the federated network against the pooled one, on real bags of tiny hospitals that differ in survival";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        if (RealData.Find("tcga/kidney") is not { } source)
            return [];
        var bags = RawData.CopyHiptBags(source, scratch);
        var rows = new List<BenchmarkRow>();
        for (ulong seed = 1; seed <= Seeds; seed++)
        {
            var consortium = new TinyConsortium(Path.Combine(source, RawData.HiptTable), seed);
            foreach (var (index, variant) in Variants.Index())
            {
                var table = Path.Combine(scratch, $"tiny-{seed}-{index}.csv");
                consortium.Write(table, variant.IsDealt);
                var results = Simulate(table, bags, seed, variant.Settings);
                foreach (var row in Measure(results, consortium, variant))
                {
                    Console.WriteLine($"seed {seed}: {row.Name} {row.Value:0.000}");
                    rows.Add(row);
                }
            }
        }

        return [.. rows.GroupBy(row => row.Name).Select(seeds => seeds.First() with { Value = seeds.Average(row => row.Value) })];
    }

    /// <returns>The folder of the results.</returns>
    private static string Simulate(string table, string bags, ulong seed, string[] settings)
    {
        var draft = new DraftedStudy(Cli.Commands.All, Path.ChangeExtension(table, "yaml"), Path.GetDirectoryName(table)!);
        draft.Draft("--table", table, "--bags", bags, "--encoder", RawData.HiptEncoder, "--site", "hospital",
            "--time", "survival_months", "--censored", "censorship", "--external", TinyConsortium.External);

        // Only the network is measured, so the regression on slides would waste time.
        File.WriteAllText(draft.File, Regex.Replace(File.ReadAllText(draft.File), "(?s)- name: regression.*?(?=- name: network)", ""));
        var results = Path.ChangeExtension(table, "results");
        string[] changes = ["models.network.model.averageWith=~", "baselines.local=false", "baselines.ensemble=false", .. settings];
        var run = draft.Run(["simulate", draft.File, "--data", draft.Data, "--out", results, "--seed", $"{seed}", "--set", .. changes]);
        return run.Exit == 0 ? results : throw new InvalidOperationException(run.Output);
    }

    private IEnumerable<BenchmarkRow> Measure(string results, TinyConsortium consortium, Variant variant)
    {
        foreach (var arm in new[] { ArmNames.Pooled, ArmNames.Federated })
        {
            var isExternal = TestedPatient.ReadAll(results, arm).ToLookup(row => row.Hospital == TinyConsortium.External);
            if (isExternal.Count == 0)
                continue;
            var prefix = $"{Name}/{variant.Name}/{arm}";
            var overAll = PlainMetrics.Concordance([isExternal[false].ToList()], isStratified: false);
            yield return BenchmarkRow.Plain($"{prefix}/all", overAll, "cindex");
            yield return BenchmarkRow.Plain($"{prefix}/within", MeasureWithin(isExternal[false]), "cindex");
            yield return BenchmarkRow.Plain($"{prefix}/remaining, within", MeasureWithin(isExternal[true]), "cindex");
        }

        double? MeasureWithin(IEnumerable<TestedPatient> rows)
        {
            var hospitals = rows.GroupBy(row => consortium.TrueHospitals[row.Id]).Select(hospital => hospital.ToList()).ToList();
            return PlainMetrics.Concordance(hospitals, isStratified: true);
        }
    }

    private sealed record Variant(string Name, bool IsDealt, params string[] Settings);
}
