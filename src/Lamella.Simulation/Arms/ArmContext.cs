namespace Lamella.Simulation;

/// <summary>The shared context of all arms of one seed.</summary>
/// <param name="Shape">The head for its inputs.</param>
/// <param name="Data">All sites' patients for this seed.</param>
/// <param name="Folder">Output folder.</param>
/// <param name="Gate">Limits how many trainings run at once.</param>
/// <param name="Bags">Cached bags, shared by all trainers.</param>
/// <param name="Federation">Null in a <see cref="LocalStudy"/>.</param>
/// <param name="Handlers">The work of its sites.</param>
internal sealed record ArmContext(
    Study Study, ModelShape Shape, StudyData Data, OutputFolder Folder, SemaphoreSlim Gate, BagCache Bags, SimulationOptions Options,
    InProcessFederation? Federation, StudyHandlers Handlers)
{
    /// <inheritdoc cref="ModelContext.ReadRegression"/>
    public Func<ulong, float[]>? ReadRegression { get; init; }

    /// <summary>Gets the receiver of progress reports.</summary>
    public ISimulationProgress Progress => Options.Progress;

    /// <summary>Creates a trainer for the study's head.</summary>
    public LocalTrainer CreateTrainer(OptimiserSpec optimiser, int batch) =>
        new(Shape, Study.Protocol.Task, Study.Protocol.Training with { Batch = batch }, optimiser, LearningOptions.Default, Bags);

    /// <summary>Gets the patients of all sites with their scores [n, outputs].</summary>
    /// <param name="withTraining">Whether to include training patients; survival reports need them for risk groups.</param>
    public ImmutableArray<PredictionRow> Rows(ArmKey arm, Func<IReadOnlyList<Example>, float[]> scores, bool withTraining)
    {
        var rows = ImmutableArray.CreateBuilder<PredictionRow>();
        foreach (var site in Data.Sites)
        {
            if (withTraining)
                Add(site.Site.Id, PredictionTable.Train, site.Patients.Train);
            var trains = site.Site.Role == SiteRole.Train;
            var hasBoth = trains && Study.Protocol.Split is CrossValidation { TestSet: true };
            if (!trains || Study.Protocol.Plan.Methods[0].TestsTrainingPatients)
                Add(site.Site.Id, hasBoth ? PredictionTable.OutOfFold : PredictionTable.Test, site.Patients.Test);

            Add(site.Site.Id, PredictionTable.Test, site.Patients.HeldOut);
        }

        return rows.ToImmutable();

        void Add(SiteId site, string split, IReadOnlyList<Example> examples)
        {
            if (examples.Count == 0)
                return;
            var all = scores(examples);
            var hasSlideScores = arm.Arm == ArmNames.Federated && Study.Protocol.Plan.Methods[0].Tally!.NeedsSlideScores;
            var ofSlides = hasSlideScores ? scores(TestScores.WithoutClinicalValues(examples)) : null;
            var width = Study.Protocol.Task.Outputs;
            for (var i = 0; i < examples.Count; i++)
            {
                var outputs = (i * width)..((i + 1) * width);
                var row = Row(Study.Protocol, site, split, examples[i], all[outputs]);
                rows.Add(row with { SlideScores = [.. ofSlides?[outputs] ?? []] });
            }
        }
    }

    /// <summary>Gets a patient with the scores of a model.</summary>
    public static PredictionRow Row(StudyProtocol protocol, SiteId site, string split, Example patient, float[] scores) => new(
        patient.PatientId, site, split, patient.Outcome.Value, protocol.Task is SurvivalTask ? patient.Outcome.Time : null, [.. scores])
    {
        // The final model scores the patients of a hospital that only tests, who are a group of their own.
        Group = patient.Fold ?? (protocol.Split as CrossValidation)?.Folds,
    };

    /// <summary>Saves a checkpoint.</summary>
    public void Checkpoint(string file, TrainingCheckpoint state) => Folder.Write(Path.GetRelativePath(Folder.FullName, file), state.Write);
}
