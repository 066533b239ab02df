namespace Lamella.Worker;

/// <summary>What <c>study check</c> found at a site.</summary>
/// <param name="Cohort">Its cohort under the study's first seed; null if it is unreadable.</param>
/// <param name="Contract">The contract of its bags; null without bags.</param>
/// <param name="Fault">The error; null if the site has none.</param>
internal sealed record SiteCheckResult(SiteSpec Site, Cohort? Cohort, FeatureContract? Contract, LamellaException? Fault)
{
    /// <summary>Gets what a trial attack recovered from the site's updates; null if none was run.</summary>
    public UpdateLeak? Leak { get; init; }

    /// <summary>Gets the location of its data, for an audit of all hospitals together; null if they are unreadable.</summary>
    public SiteSource? Source { get; init; }

    /// <summary>Gets the fewest patients behind one of its updates.</summary>
    public int MinTrained { get; init; }

    /// <summary>Gets the signs that its bags were made in different ways.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Reads a site's map, tables and bags as a study would.</summary>
    /// <param name="file">The protocol's file.</param>
    /// <param name="data">The folder with the sites' data.</param>
    /// <param name="trained">The patients who trained the model that the study tests, and so are left out.</param>
    internal static SiteCheckResult Of(string file, StudyProtocol protocol, SiteSpec site, string data, TrainedPatients? trained)
    {
        Cohort? cohort = null;
        SiteSource? source = null;
        try
        {
            var (mapFile, folder) = SiteMapLocator.Find(file, protocol.Study, site.Id, data);
            var map = MapReader.ReadOrThrow(mapFile);
            source = new SiteSource(map, mapFile, folder) { Trained = trained }.Shared();
            var loader = new SiteDataLoader(protocol, site, source);
            cohort = loader.ReadCohort(protocol.Seeds[0]);
            loader.OpenBags(cohort);
            ContractCheck.Require(loader, protocol, file);
            return Review(protocol, site, source) with
            {
                Cohort = cohort,
                Contract = loader.Contract,
                Notes = [.. loader.ListBagNotes(cohort)],
            };
        }
        catch (LamellaException fault)
        {
            return new SiteCheckResult(site, cohort, null, fault) { Source = cohort is null ? null : source };
        }
    }

    /// <summary>Finds only what a policy judges: the number of training patients, and what an attack recovers.</summary>
    /// <exception cref="LamellaException">The data are missing or invalid.</exception>
    public static SiteCheckResult Review(StudyProtocol protocol, SiteSpec site, SiteSource source)
    {
        var loader = new SiteDataLoader(protocol, site, source);
        return new SiteCheckResult(site, null, null, null)
        {
            Source = source,
            Leak = UpdateAttack.TryMeasure(protocol, site, source),
            MinTrained = protocol.Seeds.Min(seed => loader.GetReportedCounts(loader.ReadCohort(seed)).Train),
        };
    }
}
