namespace Lamella.Site.Console;

/// <summary>Maps the page on which a data steward signs the counts of a tile review.</summary>
internal static class TissueRoutes
{
    public const string Page = "/studies/{study}/tissue", Release = Page + "/release";

    /// <summary>The form's field for <see cref="FingerprintOf"/>. Programs that fill in the form know it by this name.</summary>
    public const string FingerprintField = "job";

    public static void MapTissue(this RouteGroupBuilder stewards)
    {
        stewards.MapPage<TissuePage>(Page);
        stewards.MapLive<TissueStanding>(Page + "/live");

        stewards.MapAct<TissuePage>(Page, "Count the tissue of study {study}", CountAsync);
        stewards.MapAct<TissuePage>(Release, "Send the tissue counts of study {study}", SendAsync)
            .RequireSignature(StudyRoutes.GetTitleAsync);
    }

    /// <summary>Gets a name that changes with any count, so that a steward signs what the page has shown.</summary>
    public static string FingerprintOf(TileCounts counts) =>
        Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(counts)));

    /// <summary>The page counts whenever it is opened, so this only leads there.</summary>
    private static async Task<Done> CountAsync(Act act)
    {
        var study = (await act.Client.GetStudyAsync(act["study"], CancellationToken.None)).Study;
        if (study.Tissue is not { Readers.IsEmpty: false })
            throw new LamellaException(ErrorCodes.RequestRefused, "No pathologist has named a tile yet.", "Ask one to do the review.");
        return new Done(StudyRoutes.AddressOf(study.Study) + "/tissue", "The counts include all answers so far.");
    }

    private static async Task<Done> SendAsync(Act act)
    {
        var study = (await act.Client.GetStudyAsync(act["study"], CancellationToken.None)).Study;
        var counted = await act.Client.GetTissueAsync(study.Study, CancellationToken.None);
        if (counted.Release?.Counts is not { } counts || FingerprintOf(counts) != act[FingerprintField])
            throw new LamellaException(ErrorCodes.ReviewOutdated, "Nothing was signed: the counts have changed.", "Read the new counts.");
        await act.Client.SendTissueAsync(study.Study, counts.KeepProposals(act.GetAll("proposals")), CancellationToken.None);
        return new Done(StudyRoutes.AddressOf(study.Study), $"The tissue counts of “{study.Title}” are signed and sent.");
    }
}
