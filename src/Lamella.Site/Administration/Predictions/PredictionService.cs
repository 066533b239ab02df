using Microsoft.Extensions.Logging;

namespace Lamella.Site;

/// <summary>Starts to apply a finished model to new patients, whose data are read as the hospital's were in the model's study.</summary>
internal sealed class PredictionService(ResultArchives archives, ExtractionService extractions, PredictionJobs predictions, DataFolder data,
    AdjustmentStore adjustments, CohortService cohorts, SiteFolder folder, SiteIdentity identity, ILogger<SiteAdministration> log)
{
    /// <summary>Lists a study's models, the primary one first, with what each needs.</summary>
    /// <exception cref="LamellaException">The study is not finished, or has trained no model.</exception>
    public async Task<List<UsableModel>> ListModelsAsync(string name)
    {
        var study = await archives.FindAsync(name);
        _ = study.RequireModel(null);
        var map = ReadMap(study);
        return [.. study.Released.Select(Describe)];

        UsableModel Describe(string model) => UsableModel.Of(model, study.State.Protocol.ForModel(model), map) with
        {
            Adjustment = adjustments.Find(study.State.Study, model),
        };
    }

    /// <exception cref="LamellaException">
    /// The model is not available, the request lacks what the model reads, or it would replace an adjustment.
    /// </exception>
    public async Task<SiteJob> StartAsync(PredictionRequest request, string account, CancellationToken cancellation)
    {
        var study = await archives.FindAsync(request.Study);
        var (model, protocol, map) = (study.RequireModel(request.Model), study.State.Protocol, ReadMap(study));
        request = UsableModel.Of(model, protocol.ForModel(model), map).Select(request);
        if (request.Adjusts)
            RiskAdjustment.RequireTwoClasses(protocol.Task);

        var patients = string.Join(" and ", new[] { request.Slides, request.Table }.OfType<string>().Select(name => $"'{name}'"));
        var which = protocol.Models is null ? "the model" : $"model '{model}'";
        var job = predictions.Create($"Predict {patients} with {which} of \u201C{protocol.Title}\u201D", account);
        var place = predictions.PlaceOf(study.State.Study, job.Id);
        var passport = Path.Combine(place, ResultsPassport.FolderName);
        var contract = protocol.Inputs.Bags?.Extraction is null ? null : Path.Combine(passport, PassportFolder.Extraction);
        var extraction = PlanExtraction(request, map, place, contract);
        var viewing = new ViewerJob
        {
            Study = new StudyUse(CohortService.JsonOf(protocol), identity.Site, Secret: null, TriesLeak: false) { Model = model },
            Passport = passport,
            Model = Path.Combine(passport, StartSpec.ModelName),
            Seed = protocol.Seeds[0],
            Map = MapPatients(request, map, extraction?.Store),
            MapFile = "the study's map",
            Slides = request.Slides is not null && data.Root is { } root ? [root] : [],
            Output = place,
            FitsAdjustment = request.Adjusts,
        };
        try
        {
            PassportArchive.Extract(await archives.GetPassportAsync(study, model, cancellation), passport, protocol);
            predictions.Add(new SavedPrediction(job, study.State.Study, extraction, PlanAdjustment(viewing, study)));
        }
        catch (LamellaException)
        {
            DurableFile.Delete(place);
            throw;
        }

        log.PredictionStarted(account, protocol.Study, job.Id);
        return job;
    }

    /// <summary>Runs a prediction again, with its table, folder and adjustment as they are now. Extracted slides are kept.</summary>
    /// <exception cref="LamellaException">It does not exist, is running, or would replace an adjustment.</exception>
    public async Task<SiteJob> RepeatAsync(string id, string account)
    {
        var prediction = predictions.Require(id);
        var study = await archives.FindAsync(prediction.Study);
        var job = predictions.Create(prediction.Job.Title, account) with { Id = id };
        return predictions.Add(prediction with { Job = job, Viewing = PlanAdjustment(prediction.Viewing, study) });
    }

    /// <summary>Removes the adjustment of a model's risks. Finished predictions keep their results.</summary>
    /// <param name="model">Null for the primary one.</param>
    /// <returns>Whether one was in force.</returns>
    /// <exception cref="LamellaException">The model is not available.</exception>
    public async Task<bool> RemoveAdjustmentAsync(string name, string? model)
    {
        var study = await archives.FindAsync(name);
        return adjustments.Remove(study.State.Study, study.RequireModel(model));
    }

    /// <summary>Gets the contract of the store that a map's bags are in.</summary>
    private static string RequireContract(SiteMap map) => Path.GetDirectoryName(map.Bags) is { } store && SlideStoreFolder.IsStore(store)
        ? Path.Combine(store, SlideStoreFolder.ContractName)
        : throw new LamellaException(ErrorCodes.UsageWrong, "It is unknown how this hospital's slides were extracted for the study.",
            "Choose the study's extraction contract, or a folder of features that were made like the study's.");

    /// <summary>Gives a job the adjustment that is in force, or the patients whom its own fit must leave out.</summary>
    private ViewerJob PlanAdjustment(ViewerJob viewing, FinishedStudy study)
    {
        var model = viewing.Study.Model!;
        if (!viewing.FitsAdjustment)
            return viewing with { Adjustment = adjustments.Find(study.State.Study, model) };

        adjustments.RequireNone(study.State.Study, model);
        var seed = PassportFolder.Open(viewing.Passport!).Passport.Seed;
        var own = study.State.Runs.Where(run => run.Strategy == model && run.Seed == seed);

        // A model that started from an earlier one has also learned from that one's patients.
        var trained = cohorts.GetTrained([.. own, .. study.State.ModelRuns]);
        return viewing with { Study = viewing.Study with { Trained = trained } };
    }

    private SiteMap ReadMap(FinishedStudy study) =>
        new CohortStore(folder).Require(new StudyCohorts(folder).Find(study.State.Study)!.Cohort).ToMap();

    /// <param name="contract">The contract in the model's passport; null if the study sets none.</param>
    private SlidesJob? PlanExtraction(PredictionRequest request, SiteMap map, string place, string? contract)
    {
        if (request.Slides is not { } slides || data.List().Bags.Contains(slides))
            return null;
        var job = extractions.Plan(new ExtractionRequest(slides, Store: "", request.Table, request.Contract, map.Tables[0].Patient,
            request.SlideColumn, request.MicronsPerPixel));
        return job with { Store = Path.Combine(place, "store"), Contract = job.Contract ?? contract ?? RequireContract(map) };
    }

    /// <param name="store">The store that the slides will be extracted into; null if they are not.</param>
    private SiteMap MapPatients(PredictionRequest request, SiteMap study, string? store)
    {
        var table = request.Table is null ? null : data.Require(request.Table, choices => choices.Tables);
        var map = PredictionMap.Create(study, table is null ? [] : [new TableMap(table, study.Tables[0].Patient)]);
        map = map with { Confirmed = [.. map.Confirmed.Union(request.Confirmed)] };
        if (request.Slides is not { } slides)
            return map;
        var bags = store ?? data.Require(slides, choices => choices.Bags);
        return store is not null || SlideStoreFolder.IsStore(bags) ? SlideStoreFolder.In(map, bags) : map with
        {
            Bags = SlideStoreFolder.BagsIn(bags),
            Slides = request.SlideColumn is { } column && map.Tables is [var own] ? new(own.File, column, own.Patient) : null,
        };
    }
}
