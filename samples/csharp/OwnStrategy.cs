using Lamella.Federation;
using Lamella.Simulation;
using Lamella.Worker;

namespace Samples;

/// <summary>
/// Compares a strategy of your own with federated averaging, on three hospitals with made-up patients, and applies its model.
/// The first argument is an empty folder for the data and the results.
/// </summary>
internal static class OwnStrategy
{
    private static readonly string[] Hospitals = ["alder", "birch", "cedar"];

    public static async Task Main(string[] args)
    {
        var (data, results) = (Path.Combine(args[0], "data"), Path.Combine(args[0], "results"));
        WriteTables(data);

        // The study gets masks and the analyses of a draft, although the protocol does not name them.
        var protocol = new StudyProtocol
        {
            Study = "own-strategy",
            Title = "Relapse from two features of nuclei",
            Seeds = [1],
            Sites = [.. Hospitals.Select(name => new SiteSpec(new SiteId(name), SiteRole.Train))],
            Dictionary =
            [
                new Variable { Name = "size", Type = VariableType.Number, KnownAt = KnownAt.Diagnosis },
                new Variable { Name = "mitoses", Type = VariableType.Number, KnownAt = KnownAt.Diagnosis },
                new Variable { Name = "relapse", Type = VariableType.Code, Codes = ["no", "yes"], KnownAt = KnownAt.Later },
            ],
            Task = new BinaryTask("relapse", "yes"),
            Inputs = new InputSpec { Clinical = ["size", "mitoses"] },
            Split = new SeededSplit(0.3),
            Model = HeadPresets.Create("logistic"),
            Training = new TrainingSpec { Rounds = 10, RoundEpochs = 1, Batch = 16, Optimiser = new OptimiserSpec { LearningRate = 0.05 } },
            Strategies =
            [
                new CustomStrategySpec
                {
                    Name = "smoothed",
                    Description = "hospitals weighted by the root of their size, and each step averaged with the last",
                    Code = new Smoothed(),
                },
                new FedAvgSpec { Name = "FedAvg" },
            ],
            Baselines = new BaselineSpec(),
        };

        var study = Study.Create(protocol, data);
        var outcome = await Simulation.RunAsync(study, new SimulationOptions { Output = results, SyntheticData = true });
        foreach (var runs in outcome.Results.Runs.Where(run => run.Strategy is not null).GroupBy(run => run.Strategy))
        {
            var aucs = runs.SelectMany(run => run.Metrics).Where(metric => metric is { Name: "auc", Scope: ScopeNames.MeanOfSites });
            Console.WriteLine($"{runs.Key,-12} AUC {aucs.Average(metric => metric.Value):F3}");
        }

        // The results have the model of the first strategy.
        var first = TrainedModel.Open(results).Predict(Path.Combine(data, "alder", "map.yaml"))[0];
        Console.WriteLine($"Patient {first.Patient} relapses with probability {first.Scores[0]:F2}.");
    }

    private static void WriteTables(string data)
    {
        var chance = new Random(1);
        foreach (var (number, hospital) in Hospitals.Index())
        {
            var folder = Directory.CreateDirectory(Path.Combine(data, hospital)).FullName;
            var rows = Enumerable.Range(1, 60 * (number + 1)).Select(id => (Id: id, Size: Draw(), Mitoses: Draw()))
                .Select(p => $"{p.Id},{p.Size:F3},{p.Mitoses:F3},{(p.Size + (p.Mitoses / 2) + Draw() > 0 ? "yes" : "no")}");
            File.WriteAllLines(Path.Combine(folder, "patients.csv"), rows.Prepend("id,size,mitoses,relapse"));
            File.WriteAllText(Path.Combine(folder, "map.yaml"), "tables: [{file: patients.csv, patient: id}]");
        }

        double Draw() => (4 * chance.NextDouble()) - 2;
    }

    private sealed class Smoothed : ICustomStrategy
    {
        public int StateVectors => 1;

        public double Weigh(long patients) => Math.Sqrt(patients);

        public void Apply(ReadOnlySpan<float> model, ReadOnlySpan<double> meanChange, ReadOnlySpan<Memory<float>> state, Span<float> next)
        {
            var step = state[0].Span;
            for (var i = 0; i < model.Length; i++)
            {
                step[i] = (float)((step[i] + meanChange[i]) / 2);
                next[i] = model[i] + step[i];
            }
        }
    }
}
