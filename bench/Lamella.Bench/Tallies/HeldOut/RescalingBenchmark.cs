namespace Lamella.Bench;

/// <summary>
/// Trains drafted models on small draws from half of TCGA's institutions, and tests their risks at the others, before and after the
/// rescaling. Odd draws choose the prior's spread, and even ones confirm it.
/// </summary>
internal sealed class RescalingBenchmark : IBenchmark
{
    private static readonly int[] Sizes = [80, 150, 250];
    private static readonly double[] Spreads = [0.15, 0.25, 0.5];
    private static readonly (string Name, int Draws, string[] Options)[] Models =
        [("regression", 102, ["--head", "linear"]), ("network", 24, [])];

    public string Name => "rescaling";

    public string Summary => "the log loss and the calibration slope of small studies at other hospitals, before and after rescaling";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        if (RealData.Find("tcga") is not { } source)
            return [];

        var rows = new List<BenchmarkRow>();
        foreach (var task in NetworkTask.Real)
        {
            var folder = Path.Combine(scratch, task.Name);
            var patients = task.WriteBags(source, folder);
            var institutions = patients.ToDictionary(patient => patient["case_id"], patient => patient["institution"]);
            foreach (var (model, draws, options) in Models)
            {
                var draft = new LoadedDraft(task.Draft(patients, Sizes[1], folder, model, options));
                var trials = AllCores.Select([.. Enumerable.Range(1, draws)], draw => Try(draft, institutions, draw));
                rows.AddRange(Summarise($"{Name}/{task.Name}/{model}", [.. trials]));
            }
        }

        return rows;
    }

    private static IEnumerable<BenchmarkRow> Summarise(string name, List<Trial> trials)
    {
        var byHalf = trials.ToLookup(trial => trial.Draw % 2 == 1);
        foreach (var spread in Spreads)
            yield return BenchmarkRow.Plain($"{name}/choosing/{spread}", byHalf[true].Average(one => one.GetChange(spread)), "loss");

        var confirming = byHalf[false].ToList();
        var change = confirming.Average(trial => trial.GetChange(Rescaling.PriorSpread));
        yield return BenchmarkRow.Plain($"{name}/loss before", confirming.Average(trial => trial.Before.Loss), "");
        yield return BenchmarkRow.Plain($"{name}/loss", change, "change") with { Met = change <= 0 };
        foreach (var percent in new[] { 10, 50, 90 })
        {
            double Select(Func<Trial, Fit> fit) =>
                confirming.Select(one => fit(one).Slope).Order().ElementAt(percent * confirming.Count / 100);
            var after = Select(trial => trial.After[Rescaling.PriorSpread]);
            yield return BenchmarkRow.Plain($"{name}/slope before/{percent} %", Select(trial => trial.Before), "");
            var isMet = percent != 50 || after is >= 0.85 and <= 1.15;
            yield return BenchmarkRow.Plain($"{name}/slope/{percent} %", after, "") with { Met = isMet };
        }
    }

    private static Trial Try(LoadedDraft draft, Dictionary<string, string> institutions, int draw)
    {
        var drawn = draft.Draw(Sizes[draw % Sizes.Length], draw, patient => institutions[patient.PatientId]);
        var model = draft.Model;
        var score = draft.Train(drawn.Training, draw);
        var outOfFold = score(drawn.Training);
        var external = score(drawn.Unseen);
        Fit Test(double spread)
        {
            var rescaling = new CalibrationSlope(model, new ScoreBins(model), spread).FitRescaling(outOfFold);
            return Measure(model, rescaling?.Apply(model.Task, new SeedScores([], external)).Scored ?? external);
        }

        return new Trial(draw, Measure(model, external), Spreads.ToDictionary(spread => spread, Test));
    }

    /// <summary>The slope is the factor that minimises the loss. It is found apart from the product's fit, by the simplex method.</summary>
    private static Fit Measure(StudyProtocol model, ScoredPatients patients)
    {
        var outputs = patients.Scores.Chunk(patients.Outputs).Select(scores => Array.ConvertAll(scores, score => ToOutput(model, score)))
            .ToList();
        double GetLoss(double factor, double[] shifts) => outputs.Select((own, row) =>
            GetOwnLoss(model, [.. own.Zip(shifts, (output, shift) => (factor * output) + shift)], patients, row)).Average();
        var found = MathNet.Numerics.FindMinimum.OfFunction(
            values => GetLoss(values[0], [.. values.Skip(1)]),
            MathNet.Numerics.LinearAlgebra.Vector<double>.Build.Dense(1 + patients.Outputs, 0.5), tolerance: 1e-7, maxIterations: 5000);
        return new Fit(GetLoss(1, new double[patients.Outputs]), found[0]);
    }

    private static double ToOutput(StudyProtocol model, float score) =>
        model.Task is MulticlassTask ? Math.Log(Math.Max(score, 1e-12)) : new ScoreBins(model).TransformScore(score);

    /// <summary>Gets minus the log-likelihood: with a constant hazard for survival, and the declared spread for a number.</summary>
    private static double GetOwnLoss(StudyProtocol model, double[] outputs, ScoredPatients patients, int row)
    {
        var outcome = patients.Outcome[row];
        return model.Task switch
        {
            BinaryTask => Math.Log(1 + Math.Exp(outputs[0])) - (outcome * outputs[0]),
            MulticlassTask => Math.Log(outputs.Sum(Math.Exp)) - outputs[(int)outcome],
            SurvivalTask task => (Math.Exp(outputs[0]) * patients.Time[row] / task.TypicalTime!.Value) - (outcome * outputs[0]),
            RegressionTask => Math.Pow(ToOutput(model, outcome) - outputs[0], 2) / 2,
        };
    }

    private sealed record Fit(double Loss, double Slope);

    private sealed record Trial(int Draw, Fit Before, Dictionary<double, Fit> After)
    {
        public double GetChange(double spread) => After[spread].Loss - Before.Loss;
    }
}
