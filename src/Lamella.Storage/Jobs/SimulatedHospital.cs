namespace Lamella.Storage;

/// <summary>Locates the data of one hospital of a simulation. Paths are in full.</summary>
/// <param name="MapFile">The file the map was read from, for messages.</param>
/// <param name="Secret">The secret for its random draws; null for public draws.</param>
internal sealed record SimulatedHospital(SiteId Site, SiteMap Map, string MapFile, byte[]? Secret)
{
    internal IEnumerable<string> Reads => JobSpec.ListFiles(Map);
}
