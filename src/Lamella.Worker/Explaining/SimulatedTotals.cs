namespace Lamella.Worker;

/// <summary>Computes the sums that scaled the inputs in a simulation whose results do not contain them.</summary>
internal static class SimulatedTotals
{
    /// <param name="hospitals">All hospitals of the study, in site-id order.</param>
    /// <returns>Null without hospitals.</returns>
    /// <exception cref="LamellaException">A hospital's data are missing or invalid.</exception>
    public static ColumnSums? Compute(StudyProtocol protocol, ulong seed, ImmutableArray<SimulatedHospital> hospitals)
    {
        if (hospitals.IsEmpty)
            return null;
        List<SiteData> sites = [.. hospitals.Select(h => new SiteDataLoader(protocol, protocol.Sites.First(s => s.Id == h.Site),
            new SiteSource(h.Map, h.MapFile, Folder: "/", h.Secret)).Load(seed))];
        List<ColumnSums> sums = [.. sites.Select(s => s.Sums).OfType<ColumnSums>()];
        return ColumnSums.Add(sums, sums[0].Count.Length);
    }
}
