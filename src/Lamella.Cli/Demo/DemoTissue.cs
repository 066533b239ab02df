namespace Lamella.Cli;

/// <summary>
/// Answers the demo's question about tissue. The painter knows what it put where, so its plans stand in for pathologists.
/// </summary>
internal sealed class DemoTissue(DemoFolder folder, DemoFederation federation, SyntheticOptions data, DemoTerminal terminal)
{
    private readonly string study = folder.ReadProtocol().Study;
    private readonly string results = Path.Combine(folder.Hosts, "fetched");

    /// <summary>Draws, names and sends the tiles of each hospital, and waits until the ledger has the counts.</summary>
    public async Task ReviewAsync(IReadOnlyList<SyntheticSite> hospitals, CancellationToken cancellation)
    {
        var open = await ListUnansweredAsync(hospitals, cancellation);
        if (open.Count == 0)
            return;
        await DemoTerminal.DoAsync(cancellation, "study", "fetch", study, "--at", federation.CoordinatorPlace, "--out", results);
        await Task.WhenAll(open.Select(hospital => ReviewAsync(hospital, isShown: hospital == open[0], cancellation)));
        while ((await ListUnansweredAsync(hospitals, cancellation)).Count > 0)
            await Task.Delay(TimeSpan.FromMilliseconds(100), cancellation);
    }

    private static string NameTissue(TissuePlan plan, TilePlace tile)
    {
        if (plan.Focus is { } focus)
        {
            var nearestX = Math.Clamp(focus.X, tile.X, tile.X + tile.Side);
            var nearestY = Math.Clamp(focus.Y, tile.Y, tile.Y + tile.Side);
            var microns = double.Hypot(focus.X - nearestX, focus.Y - nearestY) * SyntheticConsortium.MicronsPerPixel;
            if (microns < NucleusField.FocusMicrons)
                return "lymphocytes";
        }

        var half = tile.Side / 2;
        return plan.Lesions.Regions.Any(lesion => lesion.Contains(tile.X + half, tile.Y + half)) ? "lesion" : "stroma";
    }

    private async Task<List<SyntheticSite>> ListUnansweredAsync(IReadOnlyList<SyntheticSite> hospitals, CancellationToken cancellation)
    {
        using var client = CoordinatorVerb.CreateClient(federation.CoordinatorPlace);
        if ((await client.GetProgressAsync(study, cancellation)).Tissue is not { IsAsked: true } tissue)
            return [];
        return [.. hospitals.Where(hospital => !tissue.Answered.Contains(hospital.Id))];
    }

    private async Task ReviewAsync(SyntheticSite hospital, bool isShown, CancellationToken cancellation)
    {
        var site = federation.PlaceOf(new SiteId(hospital.Id));
        var place = Path.Combine(folder.Hosts, $"tiles-{hospital.Id}");
        DurableFile.Delete(place);
        DurableFile.CreateFolder(place);
        var job = await new StudyTiles(results, Data: null, Site: null, site).CreateJobAsync(place, cancellation);
        job = job with
        {
            Slides = [hospital.SlideFolder],
            Patients = TilesJob.DefaultPatients,
            TilesPerPatient = TilesJob.DefaultTiles,
            SkipsPictures = true,
        };

        // The demo has painted these slides itself, so it also runs where there is no sandbox.
        await ConfinedWorker.CreateJobs(isUnconfined: !ConfinedWorker.HasSandbox).AskAsync(job, done => done.Tiles, _ => { }, cancellation);
        NameTiles(hospital, new TileReviewFolder(place));

        string[] send = ["site", "review-tiles", "send", site, study, place, "--yes"];
        await (isShown ? terminal.ShowAsync(cancellation, send) : DemoTerminal.DoAsync(cancellation, send));
    }

    private void NameTiles(SyntheticSite hospital, TileReviewFolder review)
    {
        using var store = SlideStore.OpenForReading(hospital.StoreFolder);
        var byPatient = SyntheticConsortium.ListPlans(data, hospital.Id);
        var bySlide = store.Catalogue.Slides().ToDictionary(slide => slide.Slide, slide => byPatient[slide.Patient]);
        var key = review.ReadKey();
        var answers = review.ReadPlaces().Select(tile => (int?)key.Categories.IndexOf(NameTissue(bySlide[tile.Slide], tile)));
        review.Save(new TileAnswers(key.Id, "the painter", [.. answers]) { IsAutomatic = true });
    }
}
