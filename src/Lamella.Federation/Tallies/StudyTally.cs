namespace Lamella.Federation;

/// <summary>All that a ledger has about the tally of a model. Reports read nothing else for their figures over all hospitals.</summary>
/// <param name="Summed">The number of hospitals that added noise to masked totals; 0 without masks.</param>
/// <param name="Hospitals">Those whose patients are in the totals, each with the training patients that it signed; without masks, with its
/// test patients and its own totals.</param>
/// <param name="External">The totals of each hospital that only tests, with its test patients.</param>
internal sealed record StudyTally(
    ImmutableArray<TallyTotal> Totals, int Summed, ImmutableArray<TalliedHospital> Hospitals, ImmutableArray<TalliedHospital> External)
{
    /// <summary>Reads the tally of a run; null if it has none, or has not finished.</summary>
    public static StudyTally? Read(StudyState study, RunState run)
    {
        if (!run.IsScorable || !study.Plan[run.Run.Strategy].IsAnalysed(run.Run))
            return null;

        var external = ReadSignedTotals(study, run, SiteRole.External);
        if (!study.Plan.HasTotals)
            return new StudyTally(Totals: [], Summed: 0, ReadSignedTotals(study, run, SiteRole.Train), external);
        if (!TallyRules.HasEnded(study, run))
            return null;

        var summed = run.LastOutcome!.Sites.Count(site => site.Kind == ParticipationKind.Contributed);
        var hospitals = run.Masks!.Tallied.Select(site => new TalliedHospital(site, run.Samples.GetValueOrDefault(site), Totals: []));
        return new StudyTally(run.Masks.Tally, summed, [.. hospitals], external);
    }

    public TalliedFigures GetFigures(StudyProtocol model) => new(model, this);

    /// <summary>Leaves out the training hospitals that have signed only noise.</summary>
    public StudyTally WithoutSilentHospitals()
    {
        if (Summed > 0)
            return this;
        return this with { Hospitals = Hospitals.RemoveAll(hospital => TallyRules.IsSilentAlone(hospital.Patients)) };
    }

    private static ImmutableArray<TalliedHospital> ReadSignedTotals(StudyState study, RunState run, SiteRole role)
    {
        var hospitals = new List<TalliedHospital>();
        foreach (var site in study.Protocol.Sites.Where(site => site.Role == role))
        {
            var score = run.ScoreOf(site.Id, ArmNames.Federated);
            if (score?.Tally is { } totals)
                hospitals.Add(new TalliedHospital(score.Site, score.Patients, totals));
        }

        return [.. hospitals];
    }
}

/// <param name="Totals">Its own totals; empty if they were masked.</param>
internal sealed record TalliedHospital(SiteId Site, long Patients, ImmutableArray<TallyTotal> Totals);
