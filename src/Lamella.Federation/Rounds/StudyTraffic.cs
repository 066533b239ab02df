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
            Training = protocol.Training with { UpdatePrecision = null },
            Models = protocol.Models?.Select(m => m with { Training = m.Training with { UpdatePrecision = null } }).ToImmutableArray(),
        };
        return new StudyTraffic(
            UpdateLayout.Parameters(protocol),
            Math.Max(lengths.Max(), RunLength.SumsBytes(protocol)),
            protocol.Seeds.Length
                * protocol.Strategies.Sum(s => RunLength.RoundsOfSite(protocol, s) + (protocol.ForModel(s.Name).NeedsSums ? 1 : 0)),
            up,
            RunLength.BytesOfSite(received)
                + (protocol.Seeds.Length * protocol.Strategies.Sum(s => UpdateLayout.Length(received, s.Name))));
    }
}
