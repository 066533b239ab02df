namespace Lamella.Site;

/// <summary>
/// Releases what tissue pathologists saw in the tiles that decide a study's results: counts that the site computes itself, once for a
/// study. Asked again, it gives the same ones, whatever readers have answered by then.
/// </summary>
internal sealed class TileReleases(SiteFolder folder, SiteId site)
{
    private readonly ReleaseRegister releases = new(folder);
    private readonly CohortStore cohorts = new(folder);

    /// <summary>Gets the released counts of a study, or those that would be released.</summary>
    /// <exception cref="LamellaException">The study is unknown, or the answers are about other tiles.</exception>
    public TileRelease Find(SiteAgent agent, TileCountsRequest request)
    {
        var study = agent.RequireStudy(request.Study);
        if (study.TileReviews.GetValueOrDefault(site) is { } sent)
            return new TileRelease(sent.Counts, true);
        if (releases.TilesOf(request.Study) is { } released)
            return new TileRelease(released, false);
        var (key, reading) = (request.Key, ReadingOf(request));
        if ((key.Study, key.Site, key.Model) != (request.Study, site, FindRun(agent, study).Model)
            || !key.Categories.SequenceEqual(TissueQuestion.Of(study)!.Kinds) || !request.Readers.All(r => r.Fits(key))
            || !request.Tissues.All(t => t.Fits(key)) || key.Tiles.Any(t => t.Patient >= key.Patients.Length))
        {
            throw new LamellaException(ErrorCodes.RequestRefused,
                $"The tiles are of another hospital, study or model than {study.Protocol.Study} at {site}.",
                "Draw tiles with the study's model: ./lamella review-tiles make FETCHED --site-folder FOLDER --out DIR");
        }

        var minimum = study.Protocol.Reporting.MinimumCell;
        if (reading.Tiles.Count == 0 || reading.Count(minimum) is not { } counts)
            throw new LamellaException(ErrorCodes.RequestRefused, $"There is nothing to send: no count rests on {minimum} patients.",
                "Name more of the tiles.");
        new LostRecords(folder, site).RequireTissueKnown(agent.View);
        releases.RequireUncounted(PatientsOf(reading));

        // The exact number would show how many patients have withdrawn consent.
        counts = counts with { Patients = counts.Patients - (counts.Patients % Math.Max(1, minimum)) };

        return new TileRelease(counts, false);
    }

    /// <summary>Signs and sends the counts that a person has seen, unless the study has them.</summary>
    /// <exception cref="LamellaException">They have changed since, or approval or policy do not allow it.</exception>
    public TileRelease Send(SiteAgent agent, TileCountsRequest request)
    {
        var release = Find(agent, request);
        if (release.IsSent)
            return release;
        release = release with { Counts = release.Counts.KeepProposals(request.Seen?.Proposals ?? []) };
        if (JsonSerializer.Serialize(release.Counts) != JsonSerializer.Serialize(request.Seen))
            throw new LamellaException(ErrorCodes.ReviewOutdated,
                "Nothing was signed: the readers' answers have changed since you saw the counts.", "Try again.");
        agent.SubmitTileCounts(FindRun(agent, agent.RequireStudy(request.Study)).Run, release.Counts,
            () => releases.Record(request.Study, release.Counts, PatientsOf(ReadingOf(request))));
        return release with { IsSent = true };
    }

    /// <summary>Checks all that could refuse a study's counts and does not depend on the patients.</summary>
    /// <returns>The run whose tiles the study asks for.</returns>
    /// <exception cref="LamellaException">The study does not ask, or approval, policy or lost records forbid an answer.</exception>
    internal RunState RequireSendable(SiteAgent agent, StudyState study)
    {
        var run = FindRun(agent, study);
        agent.RequireTileCountsAllowed(run.Run);
        new LostRecords(folder, site).RequireTissueKnown(agent.View);
        return run;
    }

    private TileReading ReadingOf(TileCountsRequest request) => new(request.Key, request.Readers)
    {
        Tissues = request.Tissues,
        Without = [.. cohorts.ListExcluded().Select(patient => PatientPseudonym.Of(releases.NameKey, patient))],
    };

    /// <summary>Gets those whose tiles are counted, and those whose results are tested without a tissue.</summary>
    private static IEnumerable<IEnumerable<string>> PatientsOf(TileReading reading) =>
    [
        reading.Tiles.Select(tile => reading.Key.Patients.ElementAtOrDefault(tile.Patient) ?? "").Distinct(),
        reading.Tissues.SelectMany(tissue => tissue.Patients).Select(p => p.Patient).Distinct().Where(p => !reading.Without.Contains(p)),
    ];

    /// <summary>Gets the finished run whose tiles a study asks for.</summary>
    private static RunState FindRun(SiteAgent agent, StudyState study)
    {
        var name = study.Protocol.Study;
        var run = TissueQuestion.FindRun(agent.View, study) ?? throw new LamellaException(ErrorCodes.RequestRefused,
            $"Study {name} has no finished model.", new NextStep("Check the study's status", "site status"));
        if (TissueQuestion.Of(study) is not null && TileReviewRules.IsAsked(agent.View, study, run.Run))
            return run;
        throw new LamellaException(ErrorCodes.RequestRefused, $"Study {name} has not asked which tissue its model relies on.",
            new NextStep("Its researcher can ask", "study tissue", $"{name} --at COORDINATOR --by NAME")
            {
                OnPage = "Its researcher can ask on the study's page in the consortium's console.",
            });
    }
}
