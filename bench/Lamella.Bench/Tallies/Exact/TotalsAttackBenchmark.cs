namespace Lamella.Bench;

internal sealed class TotalsAttackBenchmark : IBenchmark
{
    public string Name => "totals-attack";

    public string Summary => "x";

    public static int CountIsolated(SmallStudy study, params int[] primary) => 0;

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        foreach (var c in Environment.GetEnvironmentVariable("CASES")!.Split(' '))
        {
            var p = c.Split(',');
            var task = p[0] switch { "b" => SmallStudy.Binary, "s" => SmallStudy.Survival, "c" => SmallStudy.Classes, _ => HeldOutStudy.Number };
            var w = System.Diagnostics.Stopwatch.StartNew();
            var r = TallyTrial.Repeat(int.Parse(p[5]), seed =>
            {
                var study = new HeldOutStudy(task, int.Parse(p[1]), int.Parse(p[2]), seed + 1000, int.Parse(p[4]));
                var attack = new OutcomeAttack(study);
                var b = attack.Run(p[3] == "x", seed);
                double Right(List<double[]> ch, Func<int, float> label) => 100 * ch.Zip(study.Patients, (q, one) => q.Index().GroupBy(x => label(x.Index)).MaxBy(g => g.Sum(x => x.Item))!.Key == label(one.Candidate) ? 1.0 : 0).Average();
                return new[] { Right(attack.Priors, i => i), Right(b, i => i), Right(attack.Priors, i => study.Candidates[i].Outcome), Right(b, i => study.Candidates[i].Outcome) };
            });
            Console.Error.WriteLine($"{c}: {r.Average(x => x[0]):0.0} +{r.Average(x => x[1] - x[0]):0.0} | {r.Average(x => x[2]):0.0} +{r.Average(x => x[3] - x[2]):0.0}  {w.Elapsed.TotalSeconds:0}s");
        }

        return [];
    }
}
