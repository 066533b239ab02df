namespace Lamella.Federation;

/// <summary>A model's scores on a site's own test patients.</summary>
/// <param name="Arm">Which model; see <see cref="ArmNames"/>.</param>
/// <param name="Model">SHA-256 of the model, lower-case hex.</param>
/// <param name="Patients">Test patients.</param>
/// <param name="Withheld">Reason why the metrics must stay at the site; otherwise empty.</param>
/// <param name="Metrics">The metrics of the task, in the order of <see cref="MetricSet"/>.</param>
/// <param name="Difference">
/// The federated model minus the site's own under all seeds; only with the federated model of the last seed that is scored.
/// </param>
/// <param name="Calibration">Calibration of the federated model; null if the study does not ask for it.</param>
internal sealed record SiteScore(string Arm, string Model, int Patients, string Withheld, ImmutableArray<ScoredMetric> Metrics,
    SiteDifference? Difference = null, SiteCalibration? Calibration = null)
{
    /// <summary>Gets the federated model minus the one on clinical variables alone; only with the last seed that is scored.</summary>
    public SiteDifference? OverClinical { get; init; }

    /// <summary>Gets the noisy totals of a site that is part of no masked sum; null elsewhere.</summary>
    public ImmutableArray<TallyTotal>? Tally { get; init; }

    /// <summary>
    /// Gets the scores as they may leave the site: withheld ones without metrics, and without a count of patients below the smallest cell.
    /// </summary>
    /// <param name="minimumCell">The protocol's smallest cell.</param>
    public SiteScore ToReleasable(int minimumCell)
    {
        if (Withheld.Length > 0)
            return new SiteScore(Arm, Model, Patients < minimumCell ? 0 : Patients, Withheld, []) { Tally = Tally };
        return Patients == 0 ? new SiteScore(Arm, Model, 0, "no test patients", []) : this;
    }
}
