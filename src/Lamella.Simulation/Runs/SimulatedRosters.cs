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

    public static IEnumerable<Roster> ReadAll(string results) => ListFiles(results, "*.json").Select(file => Roster.Read(file)!);

    /// <summary>Lists the patients whom the study uses under its first seed.</summary>
    public static IEnumerable<(SiteId Site, string Id, bool Trains)> ListPatients(string results)
    {
        foreach (var file in ListFiles(results, "*.csv"))
        {
            var site = new SiteId(Path.GetFileNameWithoutExtension(file));
            var table = DelimitedTable.Read(folder: "/", new TableMap(Path.GetFullPath(file), "patient"));
            var rows = table.Rows.Select(row => (Id: table.Cell(row, "patient"), Set: table.Cell(row, "set")));

            // The table marks an id that a spreadsheet would take for a formula.
            foreach (var (id, set) in rows.Where(row => row.Set.Length > 0).Distinct())
                yield return (site, id.TrimStart('\''), set != "test");
        }
    }

    /// <summary>Lists the stamps of the files from which the study has read its slides.</summary>
    public static HashSet<string> ListStamps(string results) =>
        [.. ReadAll(results).SelectMany(roster => roster.Slides, (_, slide) => slide.Stamp).OfType<string>()];

    private static string[] ListFiles(string results, string pattern)
    {
        var folder = Path.Combine(results, FolderName);
        return Directory.Exists(folder) ? Directory.GetFiles(folder, pattern) : [];
    }
}
