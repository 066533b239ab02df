namespace Lamella.Worker;

/// <summary>Scores a hospital's new patients with the model of the study that is updated, on that model's own scale.</summary>
internal sealed class UpdateScoring(JobFolder folder, StudyProtocol study, SiteData data, SiteSource source, BagCache bags)
{
    /// <summary>Gets what a hospital adds that cannot tell who is new, such as a simulated one.</summary>
    public static TalliedPatients Nobody { get; } = new(new ScoredPatients([], []));

    /// <summary>Puts the earlier model's scores beside the new one's.</summary>
    /// <param name="tested">Each group of the hospital's patients, scored by a new model that has not seen them.</param>
    public TalliedPatients Pair(IReadOnlyList<SeedScores> tested, ulong seed, CancellationToken cancellation)
    {
        // The drawn patients decide, so that a withdrawal of consent changes neither the reported number nor who else is included.
        var included = Select(data.Cohort!.DrawnTests).Concat(Select(data.Cohort.DrawnHeldOut)).ToHashSet();
        var newScores = tested.SelectMany(group => group.Patients.Zip(group.Scored.Scores.Chunk(study.Task.Outputs))).ToDictionary();
        if (!included.Overlaps(newScores.Keys))
            return Nobody with { ReportedCount = included.Count };

        var (patients, earlier) = ScoreEarlier(included, seed, cancellation);
        var scored = new ScoredPatients(earlier.Outcome, [.. patients.SelectMany(id => newScores[id])], earlier.Outputs, earlier.Time);
        return new TalliedPatients(scored) { Earlier = earlier.Scores, ReportedCount = included.Count };
    }

    private ImmutableArray<string> Select(ImmutableArray<string> group)
    {
        var added = source.Trained?.Earlier is { } earlier ? group.RemoveAll(earlier.Contains) : group;
        return UpdateComparison.CanInclude(study, added.Length, group.Length) ? added : [];
    }

    private SeedScores ScoreEarlier(HashSet<string> included, ulong seed, CancellationToken cancellation)
    {
        const string Subject = "The earlier model";
        var model = study.ForModel(study.Plan.EarlierModel!);
        var shape = UpdateLayout.ShapeOf(model);
        using var weights = File.OpenRead(folder.GetInputFile(JobFolder.EarlierWeights));
        using var scaling = model.Inputs.UsesSums ? File.OpenRead(folder.GetInputFile(JobFolder.EarlierScaling)) : null;
        var totals = scaling is null ? null : ColumnSums.Read(scaling, model, Subject);
        var all = new SiteDataLoader(model, data.Site, source).Load(seed).WithTotals(totals).Predicted;

        // Without a fold, a patient is scored by the released model.
        var patients = all.IntersectBy(included, patient => patient.PatientId).Select(patient => patient with { Fold = null }).ToList();
        using var trainer = new LocalTrainer(shape, model.Task, model.Training, null, LearningOptions.Default, bags);
        var outputs = trainer.Predict(Safetensors.Read(weights, shape.Finished, Subject), patients, cancellation);
        return TestScores.Sort(model, patients, OutputScores.Of(model.Task, outputs));
    }
}
