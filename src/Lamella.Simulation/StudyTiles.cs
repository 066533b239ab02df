namespace Lamella.Simulation;

/// <summary>Where the tiles of a blinded reading come from: a study's results, and the patients of a hospital. Paths are in full.</summary>
/// <param name="Results">The output folder of 'simulate' or 'study fetch', which has protocol and model.</param>
/// <param name="Data">After 'simulate': the folder with the sites' data.</param>
/// <param name="Site">After 'simulate': the hospital.</param>
/// <param name="SiteFolder">After 'study fetch': the folder of this hospital's site.</param>
internal sealed record StudyTiles(string Results, string? Data, string? Site, string? SiteFolder)
{
    private const string FileName = TileReviewFolder.SourceName;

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
    public TilesJob CreateJob(string output) => CreateJobAsync(output, CancellationToken.None).GetAwaiter().GetResult();

    /// <inheritdoc cref="CreateJob"/>
    public async Task<TilesJob> CreateJobAsync(string output, CancellationToken cancellation) => (SiteFolder, Data, Site) switch
    {
        ({ } folder, null, null) => await SiteVerb.CreateTilesJobAsync(folder,
            TileReviewRequest.Read(Results, ResultsProtocol.Read(Results), output), cancellation),
        (null, { } data, { } site) => OfSimulation(Study.LoadResults(Results, data), site, output).RequireReviewable(),
        _ => throw new LamellaException(ErrorCodes.UsageWrong, "The command needs the patients of one hospital.",
            "After 'simulate' give --data and --site, after 'study fetch' --site-folder."),
    };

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
            ScaledBy = arms.ScaledBy,
            NameKey = RandomNumberGenerator.GetBytes(32),
            Output = output,
        };
    }
}
