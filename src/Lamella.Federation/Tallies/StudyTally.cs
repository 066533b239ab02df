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
        ImmutableArray<TalliedHospital> ReadAlone(SiteRole role) =>
        [
            .. study.Protocol.Sites.Where(site => site.Role == role).Select(site => run.ScoreOf(site.Id, ArmNames.Federated))
                .OfType<ModelScored>().Where(score => score.Tally is not null)
                .Select(score => new TalliedHospital(score.Site, score.Patients, score.Tally!.Value)),
        ];
        return !run.IsScorable || !study.Plan[run.Run.Strategy].IsAnalysed(run.Run) ? null
            : !study.Plan.HasTotals ? new StudyTally([], 0, ReadAlone(SiteRole.Train), ReadAlone(SiteRole.External))
            : !TallyRules.HasEnded(study, run) ? null
            : new StudyTally(run.Masks!.Tally, run.LastOutcome!.Sites.Count(s => s.Kind == ParticipationKind.Contributed),
                [.. run.Masks.Tallied.Select(site => new TalliedHospital(site, run.Samples.GetValueOrDefault(site), []))],
                ReadAlone(SiteRole.External));
    }

    public TalliedFigures GetFigures(StudyProtocol model) => new(model, this);
}

/// <param name="Totals">Its own totals; empty if they were masked.</param>
internal sealed record TalliedHospital(SiteId Site, long Patients, ImmutableArray<TallyTotal> Totals);
