namespace Lamella.Bench;

/// <summary>Measures what the totals of three models tell about the outcomes of patients who did not train.</summary>
internal sealed class TotalsAttackBenchmark : IBenchmark
{
    private const int Studies = 30;

    /// <summary>Guessing also reads the sums of all regressions, which takes far longer.</summary>
    private const int GuessedStudies = 10;

    private static readonly int[] Sizes = [60, 120];

    public string Name => "totals-attack";

    public string Summary => "the outcomes that an attacker reads from all totals of a study, exact or with noise";

    /// <summary>Counts the patients whom exact totals isolate.</summary>
    /// <param name="primary">The models that get exact tables of outcomes; a study has only one.</param>
    public static int CountIsolated(SmallStudy study, params int[] primary) =>
        Attack(study, primary, consents: true, maxNoise: 0).CountIsolated();

    public IReadOnlyList<BenchmarkRow> Run(string scratch) => [.. Sizes.SelectMany(Measure)];

    private static JointAttack Attack(SmallStudy study, int[] primary, bool consents, double maxNoise)
    {
        var attack = new JointAttack();
        for (var model = 0; model < SmallStudy.Models; model++)
            attack.Add(study.Tally(model, primary.Contains(model), consents), study.ListHospitals(model), maxNoise);
        return attack;
    }

    private static Dictionary<string, double> Read(int size, int seed)
    {
        var study = new SmallStudy(SmallStudy.Binary, size, seed);
        var hospitals = study.ListHospitals(SmallStudy.Primary);
        double[] priors = [.. hospitals.SelectMany(hospital => hospital.Scored.Scores)];
        double[] outcomes = [.. hospitals.SelectMany(hospital => hospital.Scored.Outcome)];
        double Guess(bool consents) => Attack(study, [SmallStudy.Primary], consents, double.MaxValue).Guess(priors, outcomes, seed);

        // Whoever knows one patient's predictors guesses the more frequent outcome of her range.
        var figures = study.Tally(SmallStudy.Primary, isPrimary: true);
        var ranges = figures.Plan.Exact!.Ranges!.Read(figures.Totals, output: 0);
        var pure = ranges.Where(range => range.Outcomes == 0 || range.Others == 0);
        return new Dictionary<string, double>
        {
            ["right by the model alone"] = JointAttack.GetRightShare(priors, outcomes),
            ["knowing one, right"] = ranges.Sum(range => Math.Max(range.Outcomes, range.Others)) / size,
            ["knowing one, certain"] = (double)pure.Sum(range => range.Patients) / size,
            ["knowing all, right"] = Guess(consents: true),
            ["knowing all, right with noise"] = Guess(consents: false),
        };
    }

    private IEnumerable<BenchmarkRow> Measure(int size)
    {
        // The tasks take turns, and so do the clinical model and one on slides as the primary model.
        TaskSpec[] tasks = [SmallStudy.Binary, SmallStudy.Classes, SmallStudy.Survival];
        var isolated = TallyTrial.Repeat(Studies, seed => CountIsolated(new SmallStudy(tasks[seed % 3], size, seed), seed / 2 % 2));
        yield return BenchmarkRow.AtMost($"{Name}/{size}/isolated", isolated.Sum(), "patients", 0);

        var readings = TallyTrial.Repeat(GuessedStudies, seed => Read(size, seed));
        foreach (var name in readings[0].Keys)
            yield return BenchmarkRow.Plain($"{Name}/{size}/{name}", 100 * readings.Average(reading => reading[name]), "%");
    }
}
