namespace Lamella.Simulation;

/// <summary>Keeps each hospital's roster in the results of a simulation: one file for Lamella, and one table for people.</summary>
internal static class SimulatedRosters
{
    private const string FolderName = "rosters";

    public static void Write(Study study, IReadOnlyList<ulong> seeds, OutputFolder folder)
    {
        // The folder has the patients' ids anyway, so the key of the pseudonyms needs no secret.
        var key = Convert.FromHexString(study.ProtocolSha256);
        foreach (var site in study.Protocol.Sites)
        {
            var loader = new SiteDataLoader(study.Protocol, site, study.Sites[site.Id]);
            var cohorts = seeds.Select(seed => (Seed: seed, Cohort: loader.ReadCohort(seed))).ToList();
            RosterWriter.Create(key, cohorts).Write(FileOf(folder.FullName, site.Id));
            var list = new RosterList(study.Protocol.Title, Summary: [], [.. RosterRows.List(cohorts[0].Cohort, seeds[0])]);
            DurableFile.ReplaceText(folder.PathOf(FolderName, $"{site.Id}.csv"), list.ToCsv());
        }
    }

    /// <returns>Null for the results of 0.3.0 or earlier.</returns>
    public static Roster? Read(string results, SiteId site) => Roster.Read(FileOf(results, site));

    public static string FileOf(string results, SiteId site) => Path.Combine(results, FolderName, $"{site}.json");

    public static IEnumerable<Roster> ReadAll(string results)
    {
        var folder = Path.Combine(results, FolderName);
        return Directory.Exists(folder) ? Directory.GetFiles(folder, "*.json").Select(file => Roster.Read(file)!) : [];
    }
}
