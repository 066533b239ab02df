namespace Lamella.Bench;

/// <summary>Adds ten outcomes of one table to a project, each by a process of its own, and measures their processor time.</summary>
internal sealed class TenthStudyBenchmark : IBenchmark
{
    private const int Patients = 200, Studies = 10, Tiles = 6, Features = 16;
    private const double MaxRatio = 1.3;

    public string Name => "tenth-study";

    public string Summary => "the processor time of a project's tenth study, against that of its first";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        var bags = Directory.CreateDirectory(Path.Combine(scratch, "features")).FullName;
        var table = Path.Combine(scratch, "patients.csv");
        var outcomes = Enumerable.Range(0, Studies).Select(index => $"response_{(char)('a' + index)}").ToList();
        WriteData(bags, table, outcomes);

        string[] pilot = ["pilot", bags, table, "--predictors", "age", "--out", Path.Combine(scratch, "pilot"), "--yes", "--unconfined"];
        var seconds = outcomes.ConvertAll(outcome => Measure([.. pilot, "--outcome", outcome]));
        return
        [
            BenchmarkRow.Plain($"{Name}/first", seconds[0], "s"),
            BenchmarkRow.Plain($"{Name}/tenth", seconds[^1], "s"),
            BenchmarkRow.Plain($"{Name}/all", seconds.Sum(), "s"),
            BenchmarkRow.AtMost($"{Name}/ratio", seconds[^1] / seconds[0], "times", MaxRatio),
        ];
    }

    /// <summary>Each outcome shifts a feature of its own, so all studies are equally hard.</summary>
    private static void WriteData(string bags, string table, List<string> outcomes)
    {
        var chance = new UntidyChance(seed: 1, "tenth study");
        List<string> lines = [$"patient,age,{string.Join(',', outcomes)}"];
        for (var patient = 1; patient <= Patients; patient++)
        {
            var classes = outcomes.ConvertAll(_ => chance.OneIn(2));
            var means = Enumerable.Range(0, Tiles * Features).Select(index => classes.ElementAtOrDefault(index % Features) ? 0.5 : 0);
            var values = means.Select(mean => (float)(mean + chance.Gaussian())).ToList();
            File.WriteAllBytes(Path.Combine(bags, $"P{patient:000}.npy"), TinyFiles.MakeBag(values, Features));
            lines.Add($"P{patient:000},{chance.Between(35, 80)},{string.Join(',', classes.Select(HistoryPatient.Spell))}");
        }

        File.WriteAllLines(table, lines);
    }

    private static double Measure(string[] words)
    {
        var before = ReadChildSeconds();
        using var process = LamellaProcess.Start(words);
        var (exit, _, errors) = process.WaitAsync().GetAwaiter().GetResult();
        if (exit != 0)
            throw new InvalidOperationException($"A study ended with exit code {exit}: {errors}");
        return ReadChildSeconds() - before;
    }

    /// <summary>Reads the user and system time of all ended children, with their own children: cutime and cstime of proc(5).</summary>
    private static double ReadChildSeconds()
    {
        // The fields are counted from the state, which follows the program's name in brackets.
        const int UserField = 13, SystemField = 14;
        const double TicksPerSecond = 100;
        var line = File.ReadAllText("/proc/self/stat");
        var fields = line[(line.LastIndexOf(')') + 2)..].Split(' ');
        return (long.Parse(fields[UserField]) + long.Parse(fields[SystemField])) / TicksPerSecond;
    }
}
