namespace Lamella.Cli;

/// <summary>A prediction that was made on a study's page. Each has a folder.</summary>
/// <param name="Name">The patient, or the folder of slides.</param>
internal sealed record PilotPrediction(Guid Id, string Name, ViewerJob Job)
{
    private const string FileName = "prediction.json";

    /// <summary>Gets when it was made; null up to 0.6.0.</summary>
    public DateTimeOffset? Time { get; init; }

    /// <summary>Gets what was entered: the clinical values or the table, and the cohort of an adjustment.</summary>
    public ImmutableArray<string> Entered { get; init; } = [];

    public static string PlaceOf(PilotFolder study, Guid id) => Path.Combine(study.Predictions, $"{id}");

    /// <summary>Lists the finished ones, the newest first.</summary>
    public static List<PilotPrediction> List(PilotFolder study)
    {
        var places = Directory.Exists(study.Predictions) ? Directory.GetDirectories(study.Predictions) : [];
        var saved = places.Select(place => JsonFile.Read<PilotPrediction>(Path.Combine(place, FileName))).OfType<PilotPrediction>();
        return [.. saved.OrderByDescending(prediction => prediction.Time).ThenBy(prediction => prediction.Name, StringComparer.Ordinal)];
    }

    /// <summary>Finds one, with the paths that its files have now.</summary>
    /// <exception cref="LamellaException">There is no such prediction.</exception>
    public static PilotPrediction Find(PilotFolder study, string id)
    {
        var place = Guid.TryParse(id, out var valid) ? PlaceOf(study, valid) : throw Problems.CreateNotFound();
        var saved = JsonFile.Read<PilotPrediction>(Path.Combine(place, FileName)) ?? throw Problems.CreateNotFound();
        var move = new FolderMove(saved.Job.Output, place);
        var job = saved.Job with
        {
            Output = place,
            Passport = move.Follow(saved.Job.Passport!),
            Model = move.Follow(saved.Job.Model),
            Map = MapReader.WithPaths(saved.Job.Map, move.Follow),
        };
        return saved with { Job = job with { Slides = [.. job.Slides.Select(move.Follow)] } };
    }

    public string GetPage() => $"predictions/{Id}/results";

    public void Save() => JsonFile.Replace(Path.Combine(Job.Output, FileName), this);
}
