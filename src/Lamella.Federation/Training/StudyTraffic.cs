namespace Lamella.Federation;

/// <summary>
/// The maximum amount of data that a training site exchanges in a study; without status reports and ledger entries (some kilobytes a
/// round).
/// </summary>
/// <param name="ParameterCount">Number of shared parameters.</param>
/// <param name="MaxUpdateBytes">Size of the largest update or file of sums, in bytes.</param>
/// <param name="UpdateCount">Number of updates and files of sums.</param>
/// <param name="BytesUp">Size of them all, in bytes.</param>
/// <param name="BytesDown">Size of all models and controls that the site downloads, in bytes, including the final models to score.</param>
public sealed record StudyTraffic(long ParameterCount, long MaxUpdateBytes, long UpdateCount, long BytesUp, long BytesDown)
{
    /// <summary>
    /// Computes the volume of a study. The site receives as many numbers as it sends, in float32, and each run's final model.
    /// </summary>
    public static StudyTraffic Of(StudyProtocol protocol)
    {
        var methods = protocol.Plan.Methods;
        var received = protocol with
        {
            SecureAggregation = null,
            Analyses = null,
            Training = protocol.Training with { UpdatePrecision = null },
            Models = protocol.Models?.Select(m => m with { Training = m.Training with { UpdatePrecision = null } }).ToImmutableArray(),
        };

        // To repeat the steps of a regression, a site downloads the files of all sites, and the fits.
        var repeated = methods.Where(m => m.IsRegression && protocol.Plan.Sum.IsMasked)
            .Sum(m => m.TrainedRuns * (protocol.MainSites.Length + 1L) * m.Releases.Sum(r => r.Count * r.Bytes));
        // The models of all folds come twice in a round: those in training, and the best so far.
        var folds = methods.Where(m => m is { AveragesFolds: true, IsRegression: false })
            .Sum(m => m.TrainedRuns * m.RoundsOfSite * 2 * m.Format.Length);
        return new StudyTraffic(
            UpdateLayout.Parameters(protocol),
            methods.Max(m => Math.Max(m.UpdateBytes, m.Releases.Sum(r => r.Bytes) - m.UpdateBytes)),
            methods.Sum(m => m.TrainedRuns * m.Releases.Sum(r => r.Count)),
            RunLength.BytesOfSite(protocol),
            RunLength.BytesOfSite(received) + repeated + folds + (protocol.Seeds.Length * received.Plan.Methods.Sum(m => m.Format.Length)));
    }
}
