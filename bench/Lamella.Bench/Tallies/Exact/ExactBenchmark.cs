namespace Lamella.Bench;

/// <summary>Measures the errors of figures from exact totals, in made-up studies of 60 to 300 patients.</summary>
internal sealed class ExactBenchmark(int studies) : IBenchmark
{
    private static readonly int[] Sizes = [60, 80, 100, 120, 120, 160, 200, 300];

    public string Name => "exact";

    public string Summary => "the errors of counts, figures and curves from exact totals, in small studies";

    public IReadOnlyList<BenchmarkRow> Run(string scratch) =>
        [.. Measure("binary", SmallStudy.Binary), .. Measure("classes", SmallStudy.Classes), .. Measure("survival", SmallStudy.Survival)];

    private static (int FalseCounts, List<ExactError> Errors) Try(TaskSpec task, int seed)
    {
        // Every third study has only clinical data, whose scores have many ties.
        var model = seed % 3 == 0 ? SmallStudy.Clinical : SmallStudy.Primary;
        var study = new SmallStudy(task, Sizes[seed % Sizes.Length], seed);
        var figures = study.Tally(model, isPrimary: true);
        var group = study.Compare(model, figures);
        return (group.FindFalseCounts().Count(), [.. group.Measure(figures.Overall?.Value, isPrimary: true)]);
    }

    private IEnumerable<BenchmarkRow> Measure(string name, TaskSpec task)
    {
        var trials = TallyTrial.Repeat(studies, seed => Try(task, seed));
        var counts = BenchmarkRow.AtMost($"{Name}/{name}/false counts", trials.Sum(trial => trial.FalseCounts), "counts", 0);
        return ErrorPercentiles.Summarise($"{Name}/{name}", trials.SelectMany(trial => trial.Errors)).Prepend(counts);
    }
}
