namespace Lamella.Cli;

/// <summary>Keeps the results that a study's present data do not give, with all that rests on them, and brings them back.</summary>
internal sealed class EarlierResults(PilotFolder study)
{
    private readonly string folder = study.PathOf("earlier");

    /// <summary>Lists the folders of reviews in a study's folder <c>tissue</c>: itself, or one for each hospital.</summary>
    public static IEnumerable<string> ListReviews(string tissue)
    {
        var folders = Directory.Exists(tissue) ? Directory.GetDirectories(tissue).Prepend(tissue) : [];
        return folders.Where(review => File.Exists(Path.Combine(review, TileReviewFolder.SourceName)));
    }

    /// <summary>Lists the results, the oldest first.</summary>
    public IEnumerable<string> List() => ListPlaces().Select(place => Within(place, study.Results)).Where(Directory.Exists);

    /// <summary>Lists the folders with the predictions that were made with them.</summary>
    public IEnumerable<string> ListPredictions() =>
        ListPlaces().Select(place => Within(place, study.Predictions)).Where(DurableFile.IsTaken);

    /// <summary>Gives the study's folder the results of this protocol on these data, or else none.</summary>
    public void Prepare(Study wanted, PilotTerminal terminal)
    {
        if (OutputFolder.IsStarted(study.Results))
        {
            if (StudyContent.IsIn(study.Results, wanted))
                return;
            terminal.Say($"The study or its data have changed. The earlier results, with any review and predictions, are in {SetAside()}");
        }

        if (List().LastOrDefault(results => StudyContent.IsIn(results, wanted)) is not { } same)
            return;

        terminal.Say("The study had this protocol and these data before, so it gets those results back.");
        var place = Path.GetDirectoryName(same)!;
        foreach (var part in new[] { study.Heatmaps, study.Predictions, study.Results }.Where(part => Path.Exists(Within(place, part))))
        {
            DurableFile.Delete(part);
            DurableFile.PlaceFolder(Within(place, part), part);
        }

        DeleteIfEmpty(place);
    }

    /// <summary>Brings back the reviews of the study's present model, wherever they were set aside.</summary>
    public void BringBackReviews()
    {
        var files = Directory.GetFiles(Path.Combine(study.Results, "models"), $"{ArmNames.Federated}-*");
        foreach (var place in ListPlaces())
        {
            var tissue = Within(place, study.Tissue);
            foreach (var review in ListReviews(tissue).Where(review => new TileReviewFolder(review).IsDrawn).ToList())
            {
                var own = Path.GetFullPath(Path.GetRelativePath(tissue, review), study.Tissue);
                var model = new TileReviewFolder(review).ReadKey().Model;
                if (new TileReviewFolder(own).HasAnswers || !files.Any(file => FileDigest.Sha256(file) == model))
                    continue;

                DurableFile.Delete(own);
                DurableFile.CreateFolder(Path.GetDirectoryName(own)!);
                DurableFile.PlaceFolder(review, own);
                DeleteIfEmpty(tissue);
                DeleteIfEmpty(place);
            }
        }
    }

    private static string Within(string place, string part) => Path.Combine(place, Path.GetFileName(part));

    private static void DeleteIfEmpty(string place)
    {
        if (!DurableFile.IsTaken(place))
            DurableFile.Delete(place);
    }

    private List<int> ListNumbers()
    {
        var names = Directory.Exists(folder) ? Directory.GetDirectories(folder).Select(Path.GetFileName) : [];
        return [.. names.Select(name => int.TryParse(name, out var number) ? number : 0).Where(number => number > 0).Order()];
    }

    private List<string> ListPlaces() => ListNumbers().ConvertAll(number => Path.Combine(folder, $"{number}"));

    /// <returns>The folder that has the results now.</returns>
    private string SetAside()
    {
        var place = Path.Combine(folder, $"{ListNumbers().LastOrDefault() + 1}");
        DurableFile.CreateFolder(place);

        // The results go last, so that an interrupted move is repeated.
        foreach (var part in new[] { study.Heatmaps, study.Tissue, study.Predictions, study.Results }.Where(Directory.Exists))
            DurableFile.PlaceFolder(part, Within(place, part));
        return place;
    }
}
