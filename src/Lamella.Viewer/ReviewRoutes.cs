namespace Lamella.Viewer;

/// <summary>Maps a study's blinded tile review, and the galleries that follow it.</summary>
internal static class ReviewRoutes
{
    public static void MapReview(this RouteGroupBuilder study)
    {
        study.MapGet("/review", (HttpContext call) => ServedPages.Show(call, ServedPages.Review));
        study.MapGet("/review.json", DescribeAsync);
        study.MapGet("/tiles/{name}.jpg", async (HttpContext call, string name) =>
            Results.Stream(BlindReviews.OpenPicture(await ViewerRoutes.FindAsync(call), name), ViewerRoutes.Jpeg));
        study.MapPost("/answers", async (HttpContext call, TileAnswers answers, string? saved, BlindReviews reviews) =>
        {
            var own = new TileAnswers(answers.Reading, call.GetName(), answers.Answers);
            reviews.Save(await ViewerRoutes.FindAsync(call), own, saved?.Split(','));
            return true;
        });
        study.MapPost("/proposals", async (HttpContext call, ProposedPatterns proposed, BlindReviews reviews) =>
        {
            reviews.Unblind(await ViewerRoutes.FindAsync(call), call.GetName(), proposed.Patterns);
            return true;
        });
        // With the context as its only parameter, this would be a RequestDelegate, whose result is discarded.
        study.MapGet("/galleries", async (HttpContext call, CancellationToken _) =>
            GalleriesPage.Build(await ViewerRoutes.FindAsync(call), call.GetName()));
    }

    private static async Task<IResult> DescribeAsync(HttpContext call, BlindReviews reviews)
    {
        var work = await ViewerRoutes.FindAsync(call);
        if (work.Tissue is { Stage: TissueStage.Blocked, Obstacle: { } obstacle })
            throw new LamellaException(obstacle.Code, obstacle.Fault, obstacle.Step?.OnPage ?? obstacle.Remedy);
        return await ViewerRoutes.AnswerAsync(reviews.Prepare(work), review => Results.Json(reviews.Describe(review, call.GetName())));
    }

    /// <param name="Patterns">All patterns that the reader proposes; null keeps the saved ones.</param>
    private sealed record ProposedPatterns(ImmutableArray<string>? Patterns = null);
}
