namespace Lamella.Bench;

/// <summary>A drafted study's primary model with all its patients, from whom each draw takes others for training.</summary>
internal sealed class LoadedDraft
{
    private readonly List<Example> patients;

    public LoadedDraft(Study study)
    {
        Model = study.Protocol.Primary is { } primary ? study.Protocol.ForModel(primary) : study.Protocol;
        var sites = Model.Sites.Select(site => new SiteDataLoader(Model, site, study.Sites[site.Id]).Load(Model.Seeds[0])).ToList();
        var sums = sites.Select(site => site.Sums).OfType<ColumnSums>().ToList();
        var totals = sums.Count == 0 ? null : ColumnSums.Add(sums, sums[0].Count.Length);
        patients = [.. sites.SelectMany(site => site.WithTotals(totals).All).OrderBy(patient => patient.PatientId, StringComparer.Ordinal)];
    }

    public StudyProtocol Model { get; }

    public PrivateTraining Method => (PrivateTraining)Model.Plan.Methods[0];

    /// <summary>Shuffles the patients, and deals the first ones into five folds. Drafts of the same patients get the same draw.</summary>
    /// <param name="hospitalOf">Finds a patient's hospital, if only half of the hospitals train and only the others test.</param>
    public (List<Example> Training, List<Example> Unseen) Draw(int training, int draw, Func<Example, string>? hospitalOf = null)
    {
        var order = patients.ToArray();
        new RandomStream((ulong)draw, "", "draw", 0).Shuffle(order.AsSpan());
        if (hospitalOf is not null)
        {
            var inside = order.GroupBy(hospitalOf).Where((_, place) => place % 2 == 0).Select(own => own.Key).ToHashSet();
            var own = order.Where(patient => inside.Contains(hospitalOf(patient))).Take(training).ToList();
            training = own.Count;
            order = [.. own, .. order.Where(patient => !inside.Contains(hospitalOf(patient)))];
        }

        var byOutcome = order.Take(training).OrderBy(patient => patient.Outcome.Value);
        return (
            [.. byOutcome.Select((patient, place) => patient with { Fold = place % 5 })],
            [.. order.Skip(training).Select(patient => patient with { Fold = null })]);
    }

    /// <summary>Trains the private model with the noise of all hospitals, and tests it on the unseen patients.</summary>
    public TrueFigures TrainPrivately(int training, int draw)
    {
        var drawn = Draw(training, draw);
        var state = new PrivateFit(Method).Try(FitPatients.Read(Method, drawn.Training), (ulong)draw);
        return new TrueFigures(Method, state, FitPatients.Read(Method, drawn.Unseen));
    }

    /// <summary>Trains the mean of network and regression with all patients in one place, and tests it on the unseen ones.</summary>
    public double TrainExactly(int training, int draw)
    {
        var drawn = Draw(training, draw);
        return MetricSet.For(Model.Task).Primary.Compute(Train(drawn.Training, draw)(drawn.Unseen))!.Value;
    }

    /// <returns>The function that scores patients; those who have a fold out of it.</returns>
    public Func<List<Example>, ScoredPatients> Train(List<Example> training, int draw)
    {
        var shape = UpdateLayout.ShapeOf(Model);
        var central = new CentralTraining(Model, shape, "pooled", (ulong)draw, [new SiteExamples(training, [])]);
        var weights = central.Run(checkpointFile: "", new Unobserved(), CancellationToken.None).Weights;
        return tested =>
        {
            using var trainer = new LocalTrainer(shape, Model.Task, Model.Training);
            return TestScores.Predict(Model, trainer, weights, tested, CancellationToken.None).Scored;
        };
    }

    private sealed class Unobserved : ICentralTrainingObserver
    {
        public void OnStep(StepProgress step, int before, int total)
        {
        }

        public void SaveCheckpoint(string file, TrainingCheckpoint checkpoint)
        {
        }
    }
}
