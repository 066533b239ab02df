namespace Lamella.Worker;

/// <summary>Describes how a study uses a cohort. One reading of the patients serves every key for pseudonyms.</summary>
internal sealed class StudyDescriber
{
    private readonly StudyProtocol protocol;
    private readonly SiteDataLoader loader;
    private readonly List<(ulong Seed, Cohort Cohort)> draws;

    /// <exception cref="LamellaException">The data do not fit the study.</exception>
    public StudyDescriber(StudyUse use, SiteMap map, string mapFile)
    {
        protocol = use.ReadProtocol();
        var site = protocol.Sites.First(s => s.Id == use.Site);
        loader = new SiteDataLoader(protocol, site, SiteSource.Of(use, map, mapFile).Shared());
        draws = [.. protocol.Seeds.Select(seed => (seed, loader.ReadCohort(seed)))];
    }

    /// <summary>Adds what a job asks about the study to the description of a table.</summary>
    /// <param name="ids">The patients whom that description names.</param>
    public CohortDescription Complete(CohortDescription table, DescribeJob job, ImmutableArray<string> ids)
    {
        var places = job.NameKey is null ? null : ids.Index().ToDictionary(p => p.Item, p => p.Index);
        var first = draws[0].Cohort;
        var found = table with
        {
            Splits = [.. draws.Select(draw => DescribeSplit(draw.Seed, draw.Cohort, places))],
            Remaining = job.Map.Without.IsEmpty ? null : first.Patients.Count(),
        };
        if (job.Study!.TriesLeak)
            found = Review(found);
        if (job.NameKey is not { } key)
            return found;

        found = found with { Contract = ReadContract() };
        if (job.MakesRoster)
            return found with { Roster = CreateRoster(key) with { Fingerprint = table.Fingerprint } };
        if (!protocol.Plan.HasExactTotals)
            return found;
        return found with { Groups = [.. new PatientStamper(protocol, job.Map, loader.Source.Folder, first, key).StampGroups()] };
    }

    /// <param name="places">Each patient's place in the description; null if patients are not named.</param>
    private SplitDescription DescribeSplit(ulong seed, Cohort cohort, Dictionary<string, int>? places)
    {
        var tested = cohort.DrawnTests.AddRange(cohort.DrawnHeldOut);
        var summed = cohort.Summed.Select(p => p.Id).Distinct();
        return new SplitDescription(seed, cohort.Drawn.Length, tested.Length, loader.GetReportedCounts(cohort).Train,
            PlacesOf(cohort.Drawn), PlacesOf(tested), PlacesOf(summed));

        ImmutableArray<int> PlacesOf(IEnumerable<string> patients) => places is null ? [] : [.. patients.Select(p => places[p])];
    }

    private CohortDescription Review(CohortDescription found)
    {
        // Only the review before an approval refuses: a study that is approved keeps running.
        foreach (var draw in draws)
            draw.Cohort.RequireNoDoubts();

        // A cohort from a roster was approved once, and keeps its patients when its steward approves again.
        if (draws[0].Cohort is { Tables: not null } cohort && loader.Source.Members is null)
            new StudyInventory(protocol, [(loader.Source, cohort)]).Take(readsBags: true).RequireNoStop(hasMap: true);
        return found with
        {
            Leak = UpdateAttack.TryMeasure(protocol, loader.Site, loader.Source),
            Membership = PrivacyAudit.MeasureMembership(protocol, [(loader.Site, loader.Source)]),
        };
    }

    /// <summary>A roster keeps the places of those who have withdrawn consent, so with any of them it needs a reading of its own.</summary>
    private Roster CreateRoster(byte[] key) =>
        loader.Source.Map.Without.IsEmpty ? RosterWriter.Create(key, [.. draws]) : loader.CreateRoster(key, protocol.Seeds);

    private string? ReadContract()
    {
        var summed = draws.Select(draw => draw.Cohort).FirstOrDefault(cohort => !cohort.Summed.IsEmpty);
        if (summed is null || !protocol.Inputs.HasNoisySums)
            return null;
        loader.OpenBags(summed);
        return loader.Contract!.Hash();
    }
}
