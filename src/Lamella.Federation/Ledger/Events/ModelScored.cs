namespace Lamella.Federation;

/// <summary>A site scored a model on its own test patients. Only figures over all of them leave the site.</summary>
/// <param name="Number">Number of the statement.</param>
/// <param name="Seen">Last head that the site saw.</param>
/// <param name="Run">The finished run.</param>
/// <param name="Arm">Which model; see <see cref="ArmNames"/>.</param>
/// <param name="Model">SHA-256 of the scored model: the run's, or the site's own.</param>
/// <param name="Patients">Test patients; 0 when withheld and below the protocol's smallest cell.</param>
/// <param name="Withheld">Reason why the metrics are withheld; otherwise empty.</param>
/// <param name="Metrics">All metrics of the study's task, in their order; none when withheld.</param>
/// <param name="Difference">The federated model minus the site's own; only in retired studies.</param>
/// <param name="Calibration">Calibration of the federated model; only in retired studies.</param>
internal sealed record ModelScored(
    SiteId Site, long Number, Head Seen, RunId Run, string Arm, string Model, long Patients, string Withheld,
    ImmutableArray<ScoredMetric> Metrics, SiteDifference? Difference = null, SiteCalibration? Calibration = null)
    : SiteStatement(Site, Number, Seen), IRunEvent
{
    /// <summary>Gets the federated model minus the one on clinical variables alone; only in retired studies.</summary>
    public SiteDifference? OverClinical { get; init; }

    /// <summary>Gets the noisy totals of a site that is part of no masked sum; only in retired studies.</summary>
    public ImmutableArray<TallyTotal>? Tally { get; init; }
}
