namespace Lamella.Worker;

/// <summary>Opens the models of a job, reads the patients, and writes results and page.</summary>
internal static class ExplainHandler
{
    /// <summary>Names of the models for readers.</summary>
    public const string Federated = "Federated", Alone = "This hospital alone";

    /// <exception cref="LamellaException">A model, the patients' data or the reader's choices are invalid.</exception>
    public static ModelApplied Run(ExplainJob job, Action<JobProgress> progress, CancellationToken cancellation)
    {
        CaseBook.RequireFolder(job.Output);
        return job switch
        {
            { Models: PassportModel passport } => Apply(job, passport, progress, cancellation),
            { Models: ResultModels results, Study: { } study } => Show(job, results, study, progress, cancellation),
            _ => throw new ArgumentException("The models of a simulation need their study.", nameof(job)),
        };
    }

    private static ModelApplied Apply(ExplainJob job, PassportModel source, Action<JobProgress> progress, CancellationToken cancellation)
    {
        var passport = PassportFolder.Open(source.Folder);
        var model = TrainedModel.Open(passport);
        var (protocol, files) = (model.Protocol, new CaseBookFiles(job.Output));
        List<string> without = [], cautions = passport.ProvesIdentity ? [] : [ModelPassport.SimulationNotice];
        var patients = job.Study is { } use ? StudyPatients.Read(job, use, protocol, model.Seed, model.Totals)
            : new SiteExamples([], []) { Test = model.Read(job.Map, job.MapFile, without, cautions) };

        // Until everything is replaced, the folder may also contain files of other studies.
        files.MarkFor(files.ReadStudies().Union(job.PurgedWith));
        var unlike = PredictionsFile.Write(job.Output, model, patients.Test, cancellation);
        var hasPage = job.Cases > 0 && protocol.Inputs.Bags is { Kind: BagKind.Tiles };
        if (hasPage)
        {
            List<ExplainedModel> models = [new(Federated, model.Weights)];
            if (source.OwnModel is { } own)
                models.Add(new(Alone, ModelFile.Read(UpdateLayout.ShapeOf(protocol), own, isShared: false, model.Seed)));
            cautions.AddRange(CasePage.Write(job, protocol, models, patients, job.Study?.Site, progress, cancellation));
        }

        if (hasPage || !files.HasPage)
            files.MarkFor(job.PurgedWith);
        return new ModelApplied(patients.Test.Count, unlike, hasPage)
        {
            WithoutSlides = without.Count,
            ExampleWithoutSlides = without.FirstOrDefault(),
            Cautions = [.. cautions],
        };
    }

    private static ModelApplied Show(ExplainJob job, ResultModels source, StudyUse study, Action<JobProgress> progress,
        CancellationToken cancellation)
    {
        var (protocol, seed) = (study.ReadModelProtocol(), source.Seed);
        var (shape, accuracies) = (UpdateLayout.ShapeOf(protocol), new StudyAccuracies(protocol, source.Results, seed));
        var models = source.Arms.Select(m => new ExplainedModel(
            ArmNames.SiteOf(m.Arm) is { } site ? $"{CasePage.NameOf(protocol, new SiteId(site))} alone" : Federated,
            ModelFile.Read(shape, m.File, isShared: m.Arm == ArmNames.Federated, seed))
        { InStudy = accuracies.Find(m.Arm) });
        var totals = source.Totals ?? SimulatedTotals.Compute(protocol, seed, study.Site, source.ScaledBy);
        var patients = StudyPatients.Read(job, study, protocol, seed, totals);
        var cautions = CasePage.Write(job, protocol, models, patients, study.Site, progress, cancellation);
        return new ModelApplied(patients.Test.Count, Unlike: null, HasPage: true) { Cautions = [.. cautions] };
    }
}
