namespace Lamella.Federation;

/// <summary>Estimates the disk space that a study needs at a site, besides the data.</summary>
internal static class StudyDisk
{
    /// <summary>Number of models or updates that a run leaves: two committed rounds with their states, and an update in transfer.</summary>
    private const long RunCopies = 9;

    /// <summary>Number of received models, and of those that the site trains alone for each seed, with their optimiser's state.</summary>
    private const long ReceivedCopies = 2, LocalCopies = 3;

    /// <summary>Gets the maximum number of bytes.</summary>
    public static long GetMaxBytes(StudyProtocol protocol) => protocol.EachModel().Sum(OfModel);

    private static long OfModel(StudyProtocol protocol)
    {
        var model = Math.Max(UpdateLayout.ShapeOf(protocol).Manifest.TotalCount * (long)sizeof(float),
            protocol.Strategies.Max(s => UpdateLayout.Length(protocol, s.Name)));
        return model * ((protocol.Strategies.Length * protocol.Seeds.Length * RunCopies) + ReceivedCopies
            + (protocol.Baselines.Local ? protocol.Seeds.Length * LocalCopies : 0));
    }
}
