namespace Lamella.Site;

/// <summary>Knows which patients a study's tissue review can use, before anybody draws its tiles.</summary>
internal sealed class ReviewPatients(SiteFolder folder, SiteId site)
{
    private readonly ReleaseRegister releases = new(folder);
    private readonly PageRecords pages = new(folder);

    /// <summary>Lists the pseudonyms of the patients whom other studies count.</summary>
    public ImmutableHashSet<string> ListCounted(FederationState view, StudyState study) =>
        [.. releases.ListCounted(), .. ListReserved(view, study)];

    /// <summary>Checks that the hospital has slides, and enough patients whom no other study counts.</summary>
    /// <returns>False if that is unknown until <see cref="RecordTestedAsync"/> has run.</returns>
    /// <exception cref="LamellaException">The hospital must refuse the review.</exception>
    public bool TryRequireEnough(FederationState view, StudyState study)
    {
        if (releases.TilesOf(study.Study) is not null || FindCohort(study) is not { } cohort)
            return true;
        if (SlideStoreFolder.FindStoreOf(cohort.ToMap().Bags) is null)
            throw new LamellaException(ErrorCodes.UsageWrong, "The study's features come without slides.", "This hospital cannot answer.");

        var counted = ListCounted(view, study);
        if (counted.IsEmpty)
        {
            if (new StudyRosters(folder).Find(study.Study)?.Roster is { Draws: [var draw, ..] } roster)
                Require(study, draw.Test.Union(draw.HeldOut).Count(place => roster.Patients[place].Stamp is not null), counted: 0);
            return true;
        }

        if (JsonFile.Read<TestedNames>(FileOf(study)) is not { } recorded)
            return false;
        if (recorded.Patients is { } tested)
        {
            var withdrawn = new CohortStore(folder).ListExcluded().Select(patient => PatientPseudonym.Of(releases.NameKey, patient));
            Require(study, tested.Except(withdrawn).Except(counted).Count, tested.Intersect(counted).Count);
        }

        return true;
    }

    /// <summary>Has a worker name the study's test patients as the register does. The roster has other pseudonyms.</summary>
    public async Task RecordTestedAsync(StudyState study, CohortService cohorts, CancellationToken cancellation)
    {
        ImmutableHashSet<string>? tested = null;
        try
        {
            var found = await cohorts.DescribeAsync(FindCohort(study)!, releases.NameKey, cohorts.RecordedUseOf(study, site), cancellation);
            tested = [.. found.Splits[0].Tests.Select(place => found.Patients[place])];
        }
        catch (LamellaException)
        {
            // The table is unreadable now. Drawing the tiles checks the same, and shows a person the reason.
        }

        if (new PurgeRecords(folder).Contains(study.Study))
            return;
        DurableFile.CreateFolder(folder.ViewerOf(study.Study));
        JsonFile.Replace(FileOf(study), new TestedNames(tested));
    }

    private static void Require(StudyState study, int patients, int counted)
    {
        var needed = TissueQuestion.GetMinPatients(study.Protocol);
        if (patients < needed)
            throw TissueQuestion.RefuseFew(needed, patients, counted);
    }

    /// <summary>
    /// Lists the patients of other studies' reviews. Whichever review was sent first would make the site refuse the other.
    /// </summary>
    private IEnumerable<string> ListReserved(FederationState view, StudyState study) =>
        from other in SiteStudy.List(view, site)
        where other.Study != study.Study && !other.TileReviews.ContainsKey(site)
        from page in pages.List(other.Study)
        let review = new TileReviewFolder(page.Folder)
        where page.Kind == TissuePageKind.TileReview && review.IsDrawn
        from patient in review.ReadKey().Patients
        select patient;

    private SiteCohort? FindCohort(StudyState study) =>
        new StudyCohorts(folder).Find(study.Study) is { } binding ? new CohortStore(folder).Find(binding.Cohort) : null;

    private string FileOf(StudyState study) => Path.Combine(folder.ViewerOf(study.Study), "tested.json");

    /// <param name="Patients">Null if the worker has failed.</param>
    private sealed record TestedNames(ImmutableHashSet<string>? Patients);
}
