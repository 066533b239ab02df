namespace Lamella.Worker;

/// <summary>Describes a cohort to the site, which does not read tables itself.</summary>
internal static class CohortDescriber
{
    /// <summary>Describes a cohort; hashes its files before parsing them.</summary>
    /// <exception cref="LamellaException">A file is missing, or the data do not fit the study.</exception>
    public static CohortDescription Describe(DescribeJob job)
    {
        var fingerprint = CohortFingerprint.Of(job);
        var ids = job.NameKey is null ? [] : PatientsOf(job.Map);
        var places = ids.Index().ToDictionary(p => p.Item, p => p.Index);
        ImmutableArray<int> PlacesOf(IEnumerable<string> patients) => job.NameKey is null ? [] : [.. patients.Select(p => places[p])];
        var (splits, leak, membership) = (ImmutableArray.CreateBuilder<SplitDescription>(), (UpdateLeak?)null, (MembershipRisk?)null);
        int? remaining = null;
        Roster? roster = null;
        string? contract = null;
        ImmutableArray<StampedPatients>? groups = null;
        if (job.Study is { } use)
        {
            var protocol = use.ReadProtocol();
            var site = protocol.Sites.First(s => s.Id == use.Site);
            var source = SiteSource.Of(use, job.Map, job.MapFile).Shared();
            var loader = new SiteDataLoader(protocol, site, source);
            foreach (var seed in protocol.Seeds)
            {
                var cohort = loader.ReadCohort(seed);
                if (!job.Map.Without.IsEmpty)
                    remaining ??= cohort.Patients.Count();

                // Only the review before an approval refuses: a study that is approved keeps running.
                if (use.TriesLeak)
                    cohort.RequireNoDoubts();
                if (job.NameKey is not null && protocol.Inputs.HasNoisySums && !cohort.Summed.IsEmpty)
                    contract ??= ReadContract(loader, cohort);
                if (job is { NameKey: { } key, MakesRoster: false } && protocol.Plan.Recipe.PermitsExactTotals)
                    groups ??= [.. new PatientStamper(protocol, job.Map, source.Folder, cohort, key).StampGroups()];
                var tested = cohort.DrawnTests.AddRange(cohort.DrawnHeldOut);
                splits.Add(new SplitDescription(
                    seed, cohort.Drawn.Length, tested.Length, loader.GetReportedCounts(cohort).Train, PlacesOf(cohort.Drawn),
                    PlacesOf(tested), PlacesOf(cohort.Summed.Select(p => p.Id).Distinct())));
            }

            if (job.MakesRoster)
                roster = loader.CreateRoster(job.NameKey!, protocol.Seeds) with { Fingerprint = fingerprint };
            if (use.TriesLeak)
                (leak, membership) =
                    (UpdateAttack.TryMeasure(protocol, site, source), PrivacyAudit.MeasureMembership(protocol, [(site, source)]));
        }

        return new CohortDescription(fingerprint, [.. ids.Select(id => PatientPseudonym.Of(job.NameKey!, id))], splits.ToImmutable(), leak)
        {
            Membership = membership,
            Remaining = remaining,
            Roster = roster,
            Groups = groups,
            Contract = contract,
        };
    }

    private static string ReadContract(SiteDataLoader loader, Cohort cohort)
    {
        loader.OpenBags(cohort);
        return loader.Contract!.Hash();
    }

    /// <summary>Reads the patients' ids from the first table.</summary>
    private static ImmutableArray<string> PatientsOf(SiteMap map)
    {
        var rows = DelimitedTable.Read("/", map.Tables[0]);
        return [.. rows.Rows.Select(r => rows.Cell(r, map.Tables[0].Patient)).Distinct().Order(StringComparer.Ordinal)];
    }
}
