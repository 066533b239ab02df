namespace Lamella.Worker;

/// <summary>Opens the models of a job, reads the patients, and writes results and page.</summary>
internal static class ExplainHandler
{
    /// <summary>Names of the models for readers.</summary>
    public const string Alone = "This hospital alone";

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
        List<string> cautions = passport.ProvesIdentity ? [] : [model.Protocol.Setting.Unsigned];
        var changes = new List<string>();
        var others = job.Study is null ? new NewHospitals(job, model) : null;
        var patients = others is null
            ? StudyPatients.Read(job, job.Study!, protocol, model.Seed, model.Totals, changes)
            : new SiteExamples([], []) { Test = [.. others.Groups.SelectMany(group => group.Patients)] };
        cautions.AddRange(others?.ListCautions() ?? []);

        // Until everything is replaced, the folder may also contain files of other studies.
        files.MarkFor(files.ReadStudies().Union(job.PurgedWith));
        var groups = others?.Groups ?? [new("", ExtractionCautions.AddTo(patients.Predicted, job.Map.Bags, cautions), Refusals: [])];
        var unlike = PredictionsFile.Write(job, model, groups, cancellation);
        if (job.Adjustment is { } adjustment)
            cautions.Add(adjustment.Describe());
        else if (model.GivesRanks)
            cautions.Add(ShownScores.RanksCaution);
        var isAllRefused = others is not null && patients.Predicted.Count == 0;
        var hasPage = job.Cases > 0 && !isAllRefused && protocol.Inputs.Bags is { Kind: BagKind.Tiles };
        if (hasPage)
        {
            List<ExplainedModel> models = [new(model.Protocol.Setting.Label, model.Weights)];
            if (ReadOwn(source, passport, model) is { } own)
                models.Add(new(Alone, own));
            else if (source.OwnModel is not null)
                cautions.Add("The hospital's own model is not shown, because it was stored without its scale. The viewer shows it.");
            cautions.AddRange(CasePage.Write(job, protocol, models, patients, changes, progress, cancellation));
        }

        if (hasPage || !files.HasPage)
            files.MarkFor(job.PurgedWith);
        return new ModelApplied(patients.Predicted.Count, unlike, hasPage)
        {
            Inventory = others?.Inventory,
            Cautions = [.. changes, .. cautions],
        };
    }

    /// <summary>Reads the hospital's own model for inputs that are scaled as the passport says; null if that is impossible.</summary>
    private static float[]? ReadOwn(PassportModel source, PassportFolder passport, TrainedModel model)
    {
        var isExact = model.Totals is null || passport.HasExactSums;
        if (source.OwnModel is null || (!isExact && source.OwnScaling is null))
            return null;
        var weights = ModelFile.Read(UpdateLayout.ShapeOf(model.Protocol), source.OwnModel);
        using var file = isExact ? null : File.OpenRead(source.OwnScaling!);
        return file is null ? weights
            : PublishedScale.Convert(model.Protocol, weights, ColumnSums.Read(file, model.Protocol, "The own scale"), model.Totals!);
    }

    private static ModelApplied Show(ExplainJob job, ResultModels source, StudyUse study, Action<JobProgress> progress,
        CancellationToken cancellation)
    {
        var (protocol, seed) = (study.ReadModelProtocol(), source.Seed);
        var shape = UpdateLayout.ShapeOf(protocol);
        var accuracies = StudyAccuracies.Read(protocol, source.Results, seed);
        var models = source.Arms.Select(m => new ExplainedModel(
            ArmNames.SiteOf(m.Arm) is { } site ? $"{CasePage.NameOf(protocol, new SiteId(site))} alone" : protocol.Setting.Label,
            ModelFile.Read(shape, m.File))
        { InStudy = accuracies.Find(m.Arm) });
        var totals = source.Totals ?? SimulatedTotals.Compute(protocol, seed, source.ScaledBy);
        var changes = new List<string>();
        var patients = StudyPatients.Read(job, study, protocol, seed, totals, changes);
        var shown = SiblingModels.AddTo([.. models], job, study, seed);
        var cautions = CasePage.Write(job, protocol, shown, patients, changes, progress, cancellation);
        return new ModelApplied(patients.Predicted.Count, Unlike: null, HasPage: true) { Cautions = [.. changes, .. cautions] };
    }
}
