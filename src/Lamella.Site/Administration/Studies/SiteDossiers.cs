namespace Lamella.Site;

/// <summary>Creates a running site's dossiers of studies.</summary>
/// <param name="executor">Runs the site's jobs; a dossier describes its sandbox, whoever asks.</param>
internal sealed class SiteDossiers(SiteAdministration administration, SiteHost host, IExecutor executor)
{
    /// <summary>Creates the dossier of a study with a cohort.</summary>
    /// <exception cref="LamellaException">The study or cohort does not exist, or the data do not fit the study.</exception>
    public async Task<SiteDossier> CreateAsync(ReviewRequest request, CancellationToken cancellation)
    {
        var review = await administration.ReviewAsync(request, cancellation);
        var status = await host.GetStatusAsync();
        var patients = review.MaxPatients > 0 ? review.MaxPatients : review.Patients[0].Test;
        var totals = await administration.ForecastTotalsAsync(review.Study, review.Cohort, patients, cancellation);
        return new SiteDossier(new SiteId(status.Site), status.Studies.Single(s => s.Study == review.Study), review, executor.Description,
            IsConfined: executor.JudgeSandbox().Verdict == HealthVerdict.Pass)
        {
            History = await administration.GetHistoryAsync(review.Study),
            Situation = await administration.GetSituationAsync(review.Study) with { Totals = totals },
        };
    }
}
