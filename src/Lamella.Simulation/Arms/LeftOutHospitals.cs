namespace Lamella.Simulation;

/// <summary>
/// Trains a pooled study's model again without some hospitals in turn, and tests it on them. Each such model is the one that a study
/// without them would release. Only the protocol's first seed has any.
/// </summary>
internal sealed class LeftOutHospitals(StudyProtocol protocol, StudyData data, OutputFolder folder, ulong seed)
{
    public const string Name = "left-out";

    /// <summary>Gets the hospitals that are left out together; empty if the others would be too few patients to train.</summary>
    public List<List<StudySite>> Folds => field ??= protocol.IsPooled && seed == protocol.Seeds.Min() ? Divide() : [];

    /// <summary>Gets whether own models are tested here. With two hospitals, the model without one is the other's own.</summary>
    private bool TestsOwnModels => Folds.Count > 2 && !protocol.Plan.Groups.HeldOut.Contains(PatientGroup.External);

    public void ReportPlan(ISimulationProgress progress)
    {
        foreach (var key in Folds.Select((_, fold) => KeyOf(fold)))
        {
            progress.OnArmPlanned(ArmPlanner.Plan(protocol, data, key, strategy: null));
            if (File.Exists(PathOf(key)))
                progress.OnArmFinished(key.Label);
        }
    }

    /// <summary>Trains and tests the models that are not finished.</summary>
    public Task TrainAsync(ArmContext context, CancellationToken cancellation)
    {
        var open = Enumerable.Range(0, Folds.Count).Where(fold => !File.Exists(PathOf(KeyOf(fold))));
        var options = new ParallelOptions { MaxDegreeOfParallelism = context.Options.Parallel, CancellationToken = cancellation };
        return Parallel.ForEachAsync(open, options, async (fold, stop) =>
        {
            var key = KeyOf(fold);
            var others = data.Training.Except(Folds[fold]).Select(site => site.Patients);
            var arm = new CentralArm(context, protocol.ForOneComputer(protocol.Strategies[0]), key, ArmNames.Pooled, [.. others]);
            var model = await context.Gate.RunAsync(() => arm.Run(stop), stop);
            using var trainer = context.CreateTrainer(protocol.Training.Optimiser, protocol.Training.Batch);
            var tally = protocol.Plan.Methods[0].Tally!;
            var outOfFold = TestScores.Predict(protocol, trainer, model.Weights, [.. others.SelectMany(own => own.Test)], stop);
            var rescaling = tally.Rescales ? tally.Slope!.FitRescaling(outOfFold.Scored) : null;
            float[] Score(IReadOnlyList<Example> patients) => FoldModels.Score(protocol, trainer, model.Weights, patients, stop);
            Test(key, Folds[fold], patients => rescaling?.Apply(protocol.Task, Score(patients)) ?? Score(patients));
            context.Progress.OnArmFinished(key.Label);
        });
    }

    /// <summary>Tests a hospital's finished own model at the other hospitals. Any other arm is ignored.</summary>
    public void TestOwnModel(ArmKey key, Func<IReadOnlyList<Example>, float[]> score)
    {
        if (TestsOwnModels && ArmNames.SiteOf(key.Arm) is { } home)
            Test(key, data.Training.Where(site => site.Site.Id.Value != home), score);
    }

    /// <returns>Null if no hospital was left out.</returns>
    public LeftOutComparer? Read()
    {
        var files = Folds.Select((_, fold) => PathOf(KeyOf(fold))).ToList();
        if (files.Count == 0)
            return null;

        static List<PredictionTable> ReadAll(IEnumerable<string> paths) => [.. paths.Select(path => PredictionsCsv.Read(path))];
        var own = data.Training.Select(site => PathOf(new ArmKey(ArmNames.Local(site.Site.Id), Strategy: null, seed))).Where(File.Exists);
        return new LeftOutComparer(protocol, ReadAll(files), ReadAll(own));
    }

    /// <summary>From the largest, each hospital joins the fold with the fewest patients.</summary>
    private List<List<StudySite>> Divide()
    {
        var hospitals = data.Training.Where(site => site.Train.Count > 0).OrderByDescending(site => site.Train.Count).ToList();
        var count = Math.Min(hospitals.Count, FoldFits.FoldsOf(protocol));
        var folds = Enumerable.Range(0, count).Select(_ => new List<StudySite>()).ToList();
        foreach (var hospital in hospitals)
            folds.MinBy(fold => fold.Sum(site => site.Train.Count))!.Add(hospital);

        bool CanTrainWithout(List<StudySite> fold) =>
            TallyRules.HasOwnModel(protocol, [.. hospitals.Except(fold).SelectMany(site => site.Train, (_, one) => one.Outcome.Value)]);
        return folds.TrueForAll(CanTrainWithout) ? folds : [];
    }

    /// <summary>A patient without a fold is scored by the released model.</summary>
    private void Test(ArmKey key, IEnumerable<StudySite> sites, Func<IReadOnlyList<Example>, float[]> score)
    {
        var rows = new List<PredictionRow>();
        foreach (var site in sites.Where(site => site.Test.Count > 0))
        {
            var scores = score([.. site.Test.Select(patient => patient with { Fold = null })]).Chunk(protocol.Task.Outputs);
            foreach (var (patient, own) in site.Test.Zip(scores))
                rows.Add(ArmContext.Row(protocol, site.Site.Id, PredictionTable.Test, patient, own));
        }

        var table = new PredictionTable(key.Arm, Strategy: null, seed, [.. rows]).WithoutFolds();
        PredictionsCsv.Write(Directory.CreateDirectory(folder.PathOf(Name)).FullName, table, protocol.Task);
    }

    private ArmKey KeyOf(int fold) => new($"{Name}-{fold + 1}", Strategy: null, seed);

    private string PathOf(ArmKey key) => Path.Combine(folder.FullName, Name, $"{key.FileName}.csv");
}
