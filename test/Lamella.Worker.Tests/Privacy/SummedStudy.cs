using Lamella.Protocols;

namespace Lamella.Worker.Tests;

/// <summary>
/// A sample's regression as a masked run computes it, without ledger and files: the sites' summands, their sum, the step.
/// </summary>
internal sealed class SummedStudy : IDisposable
{
    private readonly StudyProtocol protocol;
    private readonly MaskedLayout layout;
    private readonly RunId run;
    private readonly List<(SiteData Data, LocalTrainer Trainer)> sites;
    private readonly ColumnSums? totals;

    /// <param name="maps">The sample whose maps it uses.</param>
    public SummedStudy(string sample, string maps, string data, params string[] settings)
    {
        var samples = Path.Combine(SharedData.RepositoryRoot, "samples");
        protocol = ProtocolReader.ReadOrThrow(Path.Combine(samples, sample + ".yaml"),
            ["strategies=[{kind: lbfgs, name: fit, ridge: 10}]", "training.rounds=40", "inputs.standardise=federated", .. settings]);

        (layout, run) = (protocol.Plan["fit"].Layout, new RunId("", "fit", protocol.Seeds[0]));
        sites = [.. protocol.Sites.Select(site =>
        {
            var map = Path.Combine(samples, maps, $"{site.Id}.map.yaml");
            return (new SiteDataLoader(protocol, site, new SiteSource(MapReader.ReadOrThrow(map), map, data)).Load(run.Seed),
                new LocalTrainer(Shape, protocol.Task, protocol.Training));
        })];
        totals = !protocol.NeedsSums ? null : ColumnSums.Add([.. sites.Select(s => s.Data.Sums!)], sites[0].Data.Sums!.Count.Length);
    }

    public ModelShape Shape => UpdateLayout.ShapeOf(protocol);

    public StudyProtocol Protocol => protocol;

    public IEnumerable<IReadOnlyList<Example>> Hospitals => sites.Select(s => s.Data.WithTotals(totals).Train);

    /// <summary>Fits the model in an attempt, whose number decides the secret draws.</summary>
    public (float[] Weights, int Rounds) Fit(int attempt, int rounds = 40)
    {
        var summands = sites.ConvertAll(s => new LocalStatistics(protocol.Plan["fit"], s.Data));
        var order = new AttemptOrder(attempt, sites.Count, [], false);
        order = order with { Dropped = layout.Codes?.Choose(Add(summands.Select(s => s.Count(order)))) ?? [] };
        var (state, round) = (layout.Fits!.Start(run.Seed), 0);
        while (round < rounds && state.Stopped[0] == 0)
        {
            var sums = Add(Hospitals.Select((patients, i) => Gradients(summands[i], i, patients, state, order, round + 1)));
            layout.Fits.Step(state, sums, ++round, sites.Sum(s => s.Data.ReportedCounts.Train), order.Dropped);
        }

        return (state.Weights[..Shape.Manifest.TotalCount], round);
    }

    /// <summary>Gets the first sum of gradients of an attempt, without a patient if one is named.</summary>
    public double[] FirstGradient(int attempt, string? without = null) => Add(Hospitals.Select((patients, i) => Gradients(
        new LocalStatistics(protocol.Plan["fit"], sites[i].Data), i, [.. patients.Where(p => p.PatientId != without)],
        layout.Fits!.Start(run.Seed), new AttemptOrder(attempt, sites.Count, [], false), 1)));

    /// <summary>Gets the first metric over the test patients of all hospitals.</summary>
    public double Score(float[] weights)
    {
        var tested = sites.SelectMany(s => s.Data.WithTotals(totals).Test).ToList();
        return MetricSet.For(protocol.Task).Primary.Compute(new ScoredPatients([.. tested.Select(p => p.Outcome.Value)],
            sites[0].Trainer.Predict(weights, tested), 1, [.. tested.Select(p => p.Outcome.Time)]))!.Value;
    }

    public void Dispose() => sites.ForEach(s => s.Trainer.Dispose());

    private static double[] Add(IEnumerable<float[]> summands) => Array.ConvertAll(summands
        .Select(values => Array.ConvertAll(values, v => FixedPoint.Encode(v))).Aggregate((sum, next) =>
            [.. sum.Zip(next, (a, b) => a + b)]),
        FixedPoint.Decode);

    private float[] Gradients(LocalStatistics summands, int site, IReadOnlyList<Example> patients, FitState state, AttemptOrder attempt,
        int round)
    {
        var shown = attempt.Dropped.IsEmpty ? patients : summands.Hide(sites[site].Data.WithTotals(totals), attempt.Dropped).Train;
        var order = new RoundOrder(run, round, RoundKind.Training, "", null, null, 1, []) { Attempt = attempt };
        var work = (SummedGradientWork)TrainingWork.Choose(summands);
        return Array.ConvertAll(work.OpenGradients(order, shown, sites[site].Trainer, default)(state, round), sum => (float)sum);
    }
}
