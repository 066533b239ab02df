namespace Lamella.Federation;

/// <summary>Reads from a run's ledger whose patients are in exact totals.</summary>
internal static class ExactRules
{
    /// <summary>What a hospital signs in place of its figures, where <see cref="WithholdsOwnFigures"/>.</summary>
    public const string OwnFiguresWithheld = "the totals less these figures would describe a few patients";

    /// <summary>Lists the groups in whose exact totals a hospital may have patients, the main one first.</summary>
    public static ImmutableArray<PatientGroup> ListGroups(StudyProtocol study, SiteId site) =>
        study.Plan.Groups.Exact.RemoveAll(group => !study.Plan.Groups.ListSites(group).Contains(site));

    /// <summary>Gets whether a group's next round sends exact totals. A small held-out group has sent only its size.</summary>
    public static bool SendsExact(RunState run, PatientGroup group)
    {
        if (run.Masks is not { TallyRounds: > 0 } masks || !ExactVote.HasPassed(SelectTotals(masks, group)))
            return false;
        return group == PatientGroup.Development || HeldOutTallies.ReadSize(SelectTotals(masks, group)).Patients >= Tally.MinGroup;
    }

    /// <summary>Lists the hospitals that send exact totals in a run's next round.</summary>
    public static IEnumerable<SiteId> ListSending(StudyState study, RunState run)
    {
        var groups = study.Plan.Groups;
        return groups.Exact.Where(group => SendsExact(run, group)).SelectMany(group => groups.ListSites(group))
            .Where(study.Attempt!.Sites.ContainsKey);
    }

    /// <summary>Gets whether any model's totals of a hospital's tested patients forbid it to sign figures of its own.</summary>
    public static bool WithholdsOwnFigures(FederationState state, StudyState study, SiteId site)
    {
        var tallies = study.Runs.Select(run => state.RunOf(run).Masks).OfType<MaskedRun>();
        return ListGroups(study.Protocol, site).Take(1)
            .Any(group => tallies.Any(masks => ExactVote.WithholdsOwnFigures(SelectTotals(masks, group))));
    }

    /// <summary>Lists the hospitals of a group's totals, with what the ledger says about their sizes so far.</summary>
    /// <param name="run">Null before the study has begun.</param>
    public static ImmutableArray<CountedHospital> ListHospitals(StudyState study, RunState? run, PatientGroup group)
    {
        var sites = study.Plan.Groups.ListSites(group).Where(site => study.Attempt?.Sites.ContainsKey(site) ?? true);
        return [.. sites.Select(site => new CountedHospital(site, CountFew(site)))];

        int? CountFew(SiteId site)
        {
            if (run is null)
                return 0;
            if (group == PatientGroup.Development)
            {
                var signed = run.Samples.GetValueOrDefault(site);
                return signed < study.Protocol.Reporting.MinimumCell ? (int)signed : 0;
            }

            // The size of a held-out group shows that some of its hospitals are small, but not which.
            return run.Masks!.TallyRounds > 0 && HeldOutTallies.HasSmallHospitals(SelectTotals(run.Masks, group)) ? null : 0;
        }
    }

    private static TallyTotals SelectTotals(MaskedRun masks, PatientGroup group) =>
        new TallyTotals(masks.Tally).Below(HeldOutTallies.PrefixOf(group));
}

/// <summary>A hospital whose patients are in a total.</summary>
/// <param name="FewPatients">Their number if it is below the smallest cell, and otherwise 0; null if either may be true.</param>
internal sealed record CountedHospital(SiteId Site, int? FewPatients);
