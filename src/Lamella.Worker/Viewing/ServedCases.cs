namespace Lamella.Worker;

/// <summary>Lists, explains and scores all of a hospital's patients of a study, or new ones, one question at a time.</summary>
internal sealed class ServedCases : IDisposable
{
    /// <summary>Number of test patients on whom the maps are tested, and of patients between two reports of progress.</summary>
    private const int MaxTested = 30, ScoredAtOnce = 25;

    private readonly StudyProtocol protocol;
    private readonly List<ExplainedModel> models;
    private readonly ExplainedOutcome outcome;
    private readonly SiteExamples patients;
    private readonly List<string> changes = [];
    private readonly NewPatients? others;
    private readonly Dictionary<string, Example> byName;
    private readonly SlideFiles files;
    private readonly Lazy<CaseDescriber> describer;

    /// <summary>The last patient in a region's question with its model, because the next question is usually about the same.</summary>
    private (string Patient, int Model, FeatureBag Tiles, ExplainedPatients Scorer)? drawnOn;

    /// <param name="others">The patients; null for those of the study.</param>
    /// <exception cref="LamellaException">A model or the patients' data are invalid.</exception>
    public ServedCases(ViewerJob job, NewPatients? others, SlideFiles files, ICasePictures pictures)
    {
        (protocol, this.others, this.files) = (job.Study.ReadModelProtocol(), others, files);
        var shape = UpdateLayout.ShapeOf(protocol);
        var accuracies = job.Results is null ? null : StudyAccuracies.Read(protocol, job.Results, job.Seed);
        var weights = ModelFile.Read(shape, job.Model);
        models = [new(protocol.Setting.Label, weights) { InStudy = accuracies?.Find(ArmNames.Federated) }];
        if (job.OwnModel is { } own)
            models.Add(new(ExplainHandler.Alone, ModelFile.Read(shape, own)));
        models = SiblingModels.AddTo(models, job, job.Study, job.Seed);
        outcome = new ExplainedOutcome(protocol, job.Class ?? (protocol.Task as MulticlassTask)?.Classes[^1]);
        using var totals = job.Totals is { } file ? File.OpenRead(file) : null;
        patients = others is not null ? new SiteExamples([], []) { Test = others.All }
            : StudyPatients.Read(job, job.Study, protocol, job.Seed,
                totals is null ? null : ColumnSums.Read(totals, protocol, "The totals"), changes);
        byName = patients.All.ToDictionary(p => p.PatientId);
        describer = new(() => new CaseDescriber(files, outcome, new SimilarTiles(patients.All), pictures));
    }

    /// <summary>Scores all patients, and tests the maps on test patients that are drawn at random.</summary>
    /// <exception cref="LamellaException">The hospital has no test patients.</exception>
    public CaseIndex List(Action<JobProgress> progress, CancellationToken cancellation)
    {
        Example[] tested = [.. CasePage.ListTestPatients(protocol, patients)];
        new RandomStream(1, "cases", "", 0).Shuffle(tested.AsSpan());
        tested = tested[..Math.Min(MaxTested, tested.Length)];
        var trained = patients.Train.Concat(patients.Validation).Where(p => !ExplainedPatients.IsHeldOut(protocol, p))
            .Select(p => p.PatientId).ToHashSet();
        var (entries, steps) = (new List<CaseEntry>(), byName.Count + tested.Length);
        foreach (var some in byName.Values.OrderBy(p => p.PatientId, StringComparer.Ordinal).Chunk(ScoredAtOnce))
        {
            cancellation.ThrowIfCancellationRequested();
            using var scored = new ExplainedPatients(protocol, models, outcome, some);
            entries.AddRange(scored.ListEntries().Select(entry =>
                entry with { IsTrained = trained.Contains(entry.Name), Warnings = others?.Warnings[entry.Name] }));
            progress(new JobProgress(entries.Count, steps));
        }

        using var explained = new ExplainedPatients(protocol, models, outcome, tested);
        for (var i = 0; i < tested.Length; i++)
        {
            cancellation.ThrowIfCancellationRequested();
            explained.Test(i, explained.Explain(i, PatientBag.Load(tested[i])));
            progress(new JobProgress(entries.Count + i + 1, steps));
        }

        var whose = others is null ? $"These are all {entries.Count:N0} patients of this hospital in the study." : CasePage.MaybeTrained;
        return explained.ToIndex(string.Join(' ', changes.Prepend(whose))) with { Cases = [.. entries] };
    }

    /// <summary>Describes a case; null while its first slide is being fetched.</summary>
    /// <exception cref="LamellaException">The patient is not in the study.</exception>
    public CaseData? Show(string name, CancellationToken cancellation)
    {
        var patient = Find(name);
        var tiles = PatientBag.Load(patient);
        if (tiles.SlideNames is [var first, ..] && files.Find(first) is { } slide && files.Locator.IsFetching(slide))
            return null;
        using var explained = new ExplainedPatients(protocol, models, outcome, [patient]);
        return describer.Value.Describe(tiles, explained.Explain(0, tiles), drawn: null, isFullSize: true, cancellation);
    }

    /// <summary>Scores a patient by one model without a region, and with it alone.</summary>
    /// <exception cref="LamellaException">The patient is not in the study, or the region is invalid or covers no tile.</exception>
    public RegionScores Score(ScoreRegion region)
    {
        var patient = Find(region.Patient);
        if (region.Model < 0 || region.Model >= models.Count || region.Outline is not { IsDefault: false, Length: >= 6 } outline
            || outline.Length % 2 != 0)
            throw Invalid("The region is invalid.");
        if (drawnOn is not var (name, model, _, _) || (name, model) != (region.Patient, region.Model))
        {
            Dispose();
            drawnOn = (region.Patient, region.Model, PatientBag.Load(patient), new(protocol, [models[region.Model]], outcome, [patient]));
        }

        var (_, _, tiles, scorer) = drawnOn.Value;
        var drawn = new Regions([new Region(null, RegionUse.Include,
            [new Polygon([[.. outline.Chunk(2).Select(p => new Vertex(p[0], p[1]))]])])]);
        var inside = RegionTest.FindInside(tiles, tiles.Places, [.. tiles.SlideNames.Select((_, s) => s == region.Slide ? drawn : null)],
            files);
        return RegionTest.Compare(tiles.Count, inside, kept => scorer.Score(0, tiles, kept), region.HasControl)
            ?? throw Invalid("The region contains no tile.");

        static LamellaException Invalid(string why) =>
            new(ErrorCodes.RegionsInvalid, why, "Draw a larger one on the coloured tissue: it must cover more than half of a tile.");
    }

    public void Dispose()
    {
        drawnOn?.Scorer.Dispose();
        drawnOn = null;
    }

    private Example Find(string name) => byName.GetValueOrDefault(name)
        ?? throw new LamellaException(ErrorCodes.RequestRefused, "This patient is not in the study, or has withdrawn consent.",
            "Reload the page.");
}
