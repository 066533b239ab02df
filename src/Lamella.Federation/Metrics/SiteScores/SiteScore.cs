namespace Lamella.Federation;

/// <summary>A model's scores on a site's own test patients.</summary>
/// <param name="Arm">Which model; see <see cref="ArmNames"/>.</param>
/// <param name="Model">SHA-256 of the model, lower-case hex.</param>
/// <param name="Patients">Test patients.</param>
/// <param name="Withheld">Reason why the metrics must stay at the site; otherwise empty.</param>
/// <param name="Metrics">The metrics of the task, in the order of <see cref="MetricSet"/>.</param>
internal sealed record SiteScore(string Arm, string Model, int Patients, string Withheld, ImmutableArray<ScoredMetric> Metrics)
{
    /// <summary>
    /// Gets the scores as they may leave the site: withheld ones without metrics, and without a count of patients below the smallest cell.
    /// </summary>
    /// <param name="minimumCell">The protocol's smallest cell.</param>
    public SiteScore ToReleasable(int minimumCell)
    {
        if (Withheld.Length > 0)
            return new SiteScore(Arm, Model, Patients < minimumCell ? 0 : Patients, Withheld, []);
        return Patients == 0 ? new SiteScore(Arm, Model, 0, "no test patients", []) : this;
    }
}
