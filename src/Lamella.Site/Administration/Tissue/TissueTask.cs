namespace Lamella.Site;

/// <summary>Says how far a hospital is with a study's question about tissue.</summary>
internal sealed record TissueTask(TissueStage Stage, ImmutableArray<string> Kinds)
{
    /// <inheritdoc cref="TissueQuestion.Class"/>
    public string? Class { get; init; }

    /// <summary>Gets the number of tiles that each reader names.</summary>
    public int Tiles { get; init; } = TissueQuestion.Tiles;

    /// <summary>Gets how many of them each reader has named.</summary>
    public ImmutableDictionary<string, int> Readers { get; init; } = [];

    /// <summary>Gets why the hospital cannot answer; null if it can.</summary>
    public LocalFault? Obstacle { get; init; }

    /// <returns>Null if the study has no question, or no finished model on tiles at this hospital.</returns>
    public static TissueTask? Of(SiteAgent agent, StudyState study, SiteFolder folder, SiteId site)
    {
        if (TissueQuestion.Of(study) is not { } question || ViewerJobs.FindRun(agent.View, study, folder) is null)
            return null;
        var task = new TissueTask(TissueStage.Naming, question.Kinds) { Class = question.Class };
        try
        {
            var place = ViewerWork.ReviewIn(folder.ViewerOf(study.Study));
            task = task.WithProgress(place);
            if (study.TileReviews.ContainsKey(site))
                return task with { Stage = TissueStage.Sent, Obstacle = null };
            new TileReleases(folder, site).RequireSendable(agent, study);
            var isKnown = new TileReviewFolder(place).IsDrawn || new ReviewPatients(folder, site).TryRequireEnough(agent.View, study);
            return isKnown ? task : task with { Stage = TissueStage.Checking };
        }
        catch (LamellaException refusal)
        {
            return task with { Stage = TissueStage.Blocked, Obstacle = LocalFault.Of(refusal) };
        }
    }

    /// <summary>Gets the file in which the viewer records why it could draw no tiles.</summary>
    public static string FailureIn(string review) => Path.Combine(review, "failure.json");

    public int CountNamedBy(string reader) =>
        Readers.FirstOrDefault(own => own.Key.Equals(reader, StringComparison.OrdinalIgnoreCase)).Value;

    private TissueTask WithProgress(string place)
    {
        var review = new TileReviewFolder(place);
        if (!review.IsDrawn)
        {
            var fault = JsonFile.Read<LocalFault>(FailureIn(place));
            return fault is null ? this : this with { Stage = TissueStage.Failed, Obstacle = fault };
        }

        var tiles = review.ReadKey().Tiles.Length;
        var readers = review.ReadAnswers().ToImmutableDictionary(own => own.Reader, own => own.Named);
        var stage = readers.ContainsValue(tiles) ? TissueStage.Signing : TissueStage.Naming;
        return this with { Tiles = tiles, Readers = readers, Stage = stage };
    }
}

internal enum TissueStage
{
    /// <summary>The site would refuse to send counts, so nobody should name tiles.</summary>
    Blocked,

    /// <summary>No tiles could be drawn. A pathologist may try again.</summary>
    Failed,

    /// <summary>No pathologist has named all tiles.</summary>
    Naming,

    /// <summary>The counts wait for a data steward.</summary>
    Signing,

    Sent,

    /// <summary>The site finds out whether other reviews have left enough patients.</summary>
    Checking,
}
