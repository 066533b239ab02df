namespace Lamella.Simulation;

/// <summary>Where the tiles of a blinded reading come from: a study's results, and the patients of a hospital. Paths are in full.</summary>
/// <param name="Results">The output folder of 'simulate' or 'study fetch', which has protocol and model.</param>
/// <param name="Data">After 'simulate': the folder with the sites' data.</param>
/// <param name="Site">After 'simulate': the hospital.</param>
/// <param name="SiteFolder">After 'study fetch': the folder of this hospital's site.</param>
public sealed record StudyTiles(string Results, string? Data, string? Site, string? SiteFolder)
{
    private const string FileName = "source.json";

    /// <summary>Reads where the tiles of a reading come from.</summary>
    /// <exception cref="LamellaException">No tiles were drawn there.</exception>
    public static StudyTiles Read(string reading) => JsonFile.Read<StudyTiles>(Path.Combine(reading, FileName))
        ?? throw new LamellaException(ErrorCodes.FileMissing, $"'{reading}' has no tiles to review.",
            "Draw them: ./lamella review-tiles make RESULTS --data DIR --site SITE --out DIR");

    /// <summary>Saves it in the folder of the reading.</summary>
    public void Save(string reading) => JsonFile.Replace(Path.Combine(reading, FileName), this);

    /// <summary>Creates the job that reads the test patients of the study's first seed.</summary>
    /// <param name="output">The folder of the reading.</param>
    /// <exception cref="LamellaException">
    /// The study, its model or its slides are missing, or the patients are not of one hospital.
    /// </exception>
    public TilesJob CreateJob(string output)
    {
        var job = (SiteFolder, Data, Site) switch
        {
            ({ } folder, null, null) => OfSite(folder, output),
            (null, { } data, { } site) => OfSimulation(Study.LoadResults(Results, data), site, output),
            _ => throw new LamellaException(ErrorCodes.UsageWrong, "The command needs the patients of one hospital.",
                "After 'simulate' give --data and --site, after 'study fetch' --site-folder."),
        };
        if (job.Study.ReadProtocol().Task is MulticlassTask)
            throw new LamellaException(ErrorCodes.UsageWrong, "Tiles are reviewed for one result, and this model has one for each class.",
                "Choose a study that predicts one class against the others.");
        return job.Store is not null ? job : throw new LamellaException(ErrorCodes.UsageWrong,
            "There is nothing to show: the tiles come without slides.",
            "Extract them from slides: ./lamella slides extract SLIDES --out STORE");
    }

    private TilesJob OfSimulation(Study study, string name, string output)
    {
        var arms = StudyExplainer.CreateJob(study, Results, study.FindSite(name), seed: null, output);
        return new TilesJob
        {
            Study = arms.Study,
            Map = arms.Map,
            MapFile = arms.MapFile,
            Model = arms.Models[0].File,
            Seed = arms.Seed,
            Totals = arms.Totals,
            NameKey = RandomNumberGenerator.GetBytes(32),
            Output = output,
        };
    }

    /// <summary>Uses the patients of a real hospital as its site's last job for the study did, without those excluded since.</summary>
    private TilesJob OfSite(string siteFolder, string output)
    {
        var protocol = ResultsProtocol.Read(Results);
        var folder = new SiteFolder(siteFolder).JobsOf(ProtocolEncoding.Hash(protocol));
        if (!Directory.Exists(folder))
            throw new LamellaException(ErrorCodes.FileMissing, $"The site in '{siteFolder}' has no data of study {protocol.Study}.",
                "Choose the site's folder with --site-folder. After the study's data were deleted there, no tiles can be drawn.");
        var last = new JobFolder(folder);
        var spec = (RunJob)last.ReadJob();
        var model = StudyFiles.ModelOf(Results, protocol);
        protocol = model is null ? protocol : protocol.ForModel(model);
        return new TilesJob
        {
            Study = new StudyUse(spec.Protocol, spec.Site, spec.Secret, TriesLeak: false) { Trained = spec.Trained, Model = model },
            Map = spec.Map with { Without = [.. spec.Map.Without.Union(new CohortStore(new SiteFolder(siteFolder)).ListExcluded())] },
            MapFile = spec.MapFile,
            Model = ModelOf(protocol, protocol.Seeds[0]),
            Seed = protocol.Seeds[0],
            Totals = StudyPatients.ReadTotals(last, spec, protocol),
            NameKey = new ReleaseRegister(new SiteFolder(siteFolder)).NameKey,
            Output = output,
        };
    }

    /// <summary>Gets the file of the first strategy's federated model.</summary>
    private string ModelOf(StudyProtocol protocol, ulong seed)
    {
        var file = Path.Combine(Results, ArmRunner.ModelFile(
            ArmRunner.TrainedArms(protocol, seed).First(a => a.Key.Arm == ArmNames.Federated).Key));
        return File.Exists(file) ? file : throw new LamellaException(ErrorCodes.FileMissing, $"The model '{file}' is missing.",
            "Choose the output folder of a finished 'simulate' or 'study fetch'.");
    }
}
