namespace Lamella.Simulation;

/// <summary>Puts the answers of a tissue review into the report of a simulation. Nothing is trained again.</summary>
internal static class SimulatedTissue
{
    public static readonly string CountsFile = Path.Combine("state", "tissue.json");

    /// <summary>Counts a review's tiles in place of its hospital's earlier counts, and writes the report again.</summary>
    /// <param name="review">The folder of <c>review-tiles make</c>.</param>
    /// <returns>The report's path; null if the review is not about a simulation, or too few tiles are named.</returns>
    /// <exception cref="LamellaException">The model or the data have changed, or another run uses the results.</exception>
    public static string? AddToReport(string review)
    {
        var source = StudyTiles.Read(review);
        var tiles = new TileReviewFolder(review);
        if (source.Data is null || !tiles.HasAnswers || OutputFolder.FindResults(source.Results) is not { } results)
            return null;

        var protocol = ResultsProtocol.Read(results);
        var reading = tiles.Read();
        RequireSameModel(source, reading.Key, review);
        if (reading.Count(protocol.Reporting.MinimumCell) is not { } counts)
            return null;

        // A review keeps its place among the others, so that counting it again changes nothing.
        var name = StudyFiles.ModelOf(source.Results, protocol) ?? protocol.Strategies[0].Name;
        var all = ReadCounts(results);
        var place = all.FindIndex(counted => counted.Model == name && counted.Site == reading.Key.Site);
        if (place >= 0)
            all.RemoveAt(place);
        all.Insert(place >= 0 ? place : all.Count, new Counted(name, reading.Key.Site, reading.Key.Categories, counts));
        JsonFile.Replace(Path.Combine(results, CountsFile), all);
        FinishedSimulation.ReportAdditions(results, () => source.Data);
        return Path.Combine(results, ReportWriter.FileName);
    }

    /// <summary>Gives each model its reviews. A primary model without any shows those of the model that was reviewed last.</summary>
    public static IReadOnlyList<ReportModel> AddAnswers(OutputFolder folder, IReadOnlyList<ReportModel> models)
    {
        var all = ReadCounts(folder.FullName);
        return all.Count == 0 ? models : [.. models.Select(model => AddAnswer(model, all))];
    }

    private static ReportModel AddAnswer(ReportModel model, List<Counted> all)
    {
        var borrows = model.IsPrimary && !all.Exists(counted => counted.Model == model.Name);
        var reviewed = borrows ? all[^1].Model : model.Name;
        var reviews = all.Where(counted => counted.Model == reviewed).OrderBy(counted => counted.Site).ToList();
        if (reviews.Count == 0)
            return model;

        // The kinds are the protocol's or the usual ones, so nobody has chosen them after the results.
        var question = new TissueQuestion(reviews[0].Kinds, IsPrespecified: true);
        var counts = reviews.Select(counted => new SiteTiles(counted.Site, counted.Counts));
        return model with { Tissue = new TissueEvidence(question, [.. counts], borrows ? reviewed : null) };
    }

    private static void RequireSameModel(StudyTiles source, TileKey key, string review)
    {
        using var model = File.OpenRead(source.CreateJob(review).Model);
        if (Convert.ToHexStringLower(SHA256.HashData(model)) == key.Model)
            return;

        throw new LamellaException(ErrorCodes.UsageWrong, $"The tiles in '{review}' were drawn for another model.",
            "Draw them again into an empty folder, with 'review-tiles make'.");
    }

    private static List<Counted> ReadCounts(string results) => JsonFile.Read<List<Counted>>(Path.Combine(results, CountsFile)) ?? [];

    private sealed record Counted(string Model, SiteId Site, ImmutableArray<string> Kinds, TileCounts Counts);
}
