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
        var lengths = protocol.Strategies.Select(s => UpdateLayout.Length(protocol, s.Name)).ToList();
        var up = RunLength.BytesOfSite(protocol);
        var received = protocol with
        {
            SecureAggregation = null,
            Training = protocol.Training with { UpdatePrecision = null },
            Models = protocol.Models?.Select(m => m with { Training = m.Training with { UpdatePrecision = null } }).ToImmutableArray(),
        };
        return new StudyTraffic(
            UpdateLayout.Parameters(protocol),
            Math.Max(lengths.Max(), protocol.Strategies.Max(s => RunLength.PreparationBytes(protocol, s.Name))),
            protocol.Strategies.Sum(s => FoldFits.CountTrainedRuns(protocol, s.Name)
                * (RunLength.RoundsOfSite(protocol, s) + RunLength.PreparationRounds(protocol.ForModel(s.Name)))),
            up,
            RunLength.BytesOfSite(received) + protocol.Strategies.OfType<LbfgsSpec>().Sum(s => CountRepeatedBytes(protocol, s))
                + (protocol.Seeds.Length * protocol.Strategies.Sum(s => UpdateLayout.Length(received, s.Name))));
    }

    /// <summary>Counts what a site downloads to repeat the steps of a masked regression: the files of all sites, and the fits.</summary>
    private static long CountRepeatedBytes(StudyProtocol protocol, LbfgsSpec spec) => protocol.SecureAggregation is null ? 0
        : FoldFits.CountTrainedRuns(protocol, spec.Name) * (protocol.MainSites.Length + 1L)
            * ((UpdateLayout.Length(protocol, spec.Name) * RunLength.RoundsOfSite(protocol, spec))
                + RunLength.PreparationBytes(protocol, spec.Name));
}
