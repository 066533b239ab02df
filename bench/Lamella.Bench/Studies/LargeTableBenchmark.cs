using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>Drafted studies on ten times the patients, in a process with a small heap.</summary>
internal sealed class LargeTableBenchmark : IBenchmark
{
    private const int Patients = 10_000, Predictors = 17;
    private const double MostGrowth = 12;

    private static readonly string Program =
        $"env DOTNET_GCHeapHardLimit=0x80000000 {ShellWord.Quote(Path.Combine(RealData.RepositoryRoot, "lamella"))}";

    public string Name => "large-table";

    public string Summary => "one seed of a drafted study on 100,000 patients against 10,000, binary and survival, with a heap of 2 GB";

    public IReadOnlyList<BenchmarkRow> Run(string scratch) => [.. Measure(scratch, "binary"), .. Measure(scratch, "survival")];

    private IEnumerable<BenchmarkRow> Measure(string scratch, string task)
    {
        var (small, large) = (Simulate(scratch, task, Patients), Simulate(scratch, task, 10 * Patients));
        yield return BenchmarkRow.Plain($"{Name}/{task}", large.ProcessorSeconds, "processor s");
        yield return BenchmarkRow.Plain($"{Name}/{task}-memory", large.Mebibytes, "MiB");
        yield return BenchmarkRow.AtMost($"{Name}/{task}-growth", large.ProcessorSeconds / small.ProcessorSeconds, "times", MostGrowth);
    }

    private static ProcessCost Simulate(string scratch, string task, int patients)
    {
        var folder = Directory.CreateDirectory(Path.Combine(scratch, $"{task}-{patients}")).FullName;
        var (table, study) = (Path.Combine(folder, "table.csv"), Path.Combine(folder, "study.yaml"));
        File.WriteAllLines(table, Lines(task == "survival", patients));
        string[] options = ["--table", table, "--site", "hospital"];
        var predictors = PastedDraft.AskForCandidates(Cli.Commands.All(), options);
        ProcessCost.Measure(Program, ["study", "new", .. options, .. predictors, "--out", study]);
        File.WriteAllText(study, Regex.Replace(File.ReadAllText(study), "(?m)^(title|question):.*", "$1: A $1"));
        return ProcessCost.Measure(Program, "simulate", study, "--data", folder, "--seed", "42", "--out", Path.Combine(folder, "out"));
    }

    private static IEnumerable<string> Lines(bool isSurvival, int patients)
    {
        var chance = new RandomStream(1, "", "large-table", 0);
        yield return $"patient,hospital,{string.Join(',', Enumerable.Range(1, Predictors).Select(i => $"x{i}"))},"
            + (isSurvival ? "days,event" : "outcome");
        for (var i = 0; i < patients; i++)
        {
            var values = Enumerable.Range(0, Predictors).Select(_ => Math.Round(chance.NextGaussian(), 2)).ToList();
            var risk = values[0] + (values[1] / 2) + chance.NextGaussian();
            yield return $"p{i},h{i % 4},{string.Join(',', values)},"
                + (isSurvival ? $"{Math.Ceiling(900 * Math.Exp(-risk / 2))},{chance.NextInt(2)}" : risk > 0 ? "1" : "0");
        }
    }
}
