namespace Lamella.Site;

/// <param name="Folder">Folder that the map's paths are relative to.</param>
/// <param name="Table">The first table, instead of the map's; null for the map's.</param>
/// <param name="Store">The slide store or folder of bags, instead of the map's; null for the map's.</param>
internal sealed record CohortRequest(string Name, string MapFile, string Folder, string? Table = null, string? Store = null);
