namespace Lamella.Bench;

/// <summary>Measures what all releases of three models tell about the outcomes of patients who only test.</summary>
internal sealed class TotalsAttackBenchmark : IBenchmark
{
    private const int Studies = 20, Size = 60;
    private const double MaxPoints = 15;

    /// <summary>The noise was chosen on the seeds up to this one.</summary>
    private const int TunedSeeds = 100;

    /// <summary>The smallest sizes that get a figure, curves, each hospital's own figures, and ratios.</summary>
    private static readonly (int Patients, int Hospitals)[] Limits =
        [(Tally.MinGroup, 1), (HiddenOutcomes.MinForCurves, 1), (2 * HiddenOutcomes.MinForOwnFigures, 2), (HiddenOutcomes.MinForRatios, 1)];

    public string Name => "totals-attack";

    public string Summary => "the outcomes of held-out patients that an attacker reads from all that leaves about them";

    /// <summary>Gets how many more outcomes in 100 the attack guesses than the true model. Survival needs the right time too.</summary>
    /// <param name="knowsStart">Whether the attacker gets the coefficients at the true outcomes.</param>
    public static double Attack(HeldOutStudy study, bool consents, bool knowsStart, int seed)
    {
        var attack = new OutcomeAttack(study, knowsStart ? study.Patients : study.Redraw());
        return CountRight(attack.Run(consents, seed)) - CountRight(attack.Priors);

        double CountRight(List<double[]> chances) =>
            chances.Zip(study.Patients, (own, patient) => own[patient.Candidate] == own.Max() ? 100.0 : 0).Average();
    }

    public IReadOnlyList<BenchmarkRow> Run(string scratch) => [CountIsolated(), .. HeldOutStudy.Tasks.Keys.SelectMany(Measure)];

    /// <summary>Training patients keep their exact totals. The tasks take turns, and so do two models as the primary one.</summary>
    private BenchmarkRow CountIsolated()
    {
        TaskSpec[] tasks = [SmallStudy.Binary, SmallStudy.Classes, SmallStudy.Survival];
        var isolated = TallyTrial.Repeat(60, seed =>
            SubtractionAttack.CountIsolated(new SmallStudy(tasks[seed % 3], seed <= 30 ? Size : 2 * Size, seed), seed / 2 % 2));
        return BenchmarkRow.AtMost($"{Name}/isolated by exact totals", isolated.Sum(), "patients", 0);
    }

    private IEnumerable<BenchmarkRow> Measure(string name)
    {
        var task = HeldOutStudy.Tasks[name];
        yield return Limit("60", Average(Size, hospitals: 1));
        yield return Limit("60, given the true coefficients", Average(Size, hospitals: 1, knowsStart: true));
        yield return Limit("60 without exact totals", Average(Size, hospitals: 1, consents: false));
        yield return Limit("60 at three hospitals", Average(Size, hospitals: 3));

        // The older totals show that the attack works.
        var older = TallyTrial.Repeat(Studies / 4, seed =>
            Attack(new HeldOutStudy(task, Size, hospitals: 1, seed, AnalysesSpec.OldestVersion), consents: true, knowsStart: false, seed));
        yield return BenchmarkRow.Plain($"{Name}/{name}/60 with the totals of 0.6.0", older.Average(), "points");

        foreach (var (patients, hospitals) in Limits)
            yield return Limit(hospitals == 1 ? $"{patients}" : $"{patients} at two hospitals", Average(patients, hospitals));

        BenchmarkRow Limit(string row, double points) => BenchmarkRow.AtMost($"{Name}/{name}/{row}", points, "points", MaxPoints);

        // Larger studies take far longer, and each says more.
        double Average(int patients, int hospitals, bool consents = true, bool knowsStart = false)
        {
            var studies = patients > 2 * Size ? Studies / 5 : Studies * Size / patients;
            var points = TallyTrial.Repeat(studies, seed =>
                Attack(new HeldOutStudy(task, patients, hospitals, TunedSeeds + seed), consents, knowsStart, seed));
            return points.Average();
        }
    }
}
