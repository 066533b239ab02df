namespace Lamella.Site;

/// <summary>Makes a question's cohort of a pilot's table, column matches and features. The features stay where they are.</summary>
internal static class PilotCohort
{
    /// <summary>Writes the cohort's map into the site's folder.</summary>
    /// <inheritdoc cref="PilotMap.Read"/>
    public static CohortRequest Prepare(string pilot, SiteQuestion asked, SiteId site, IReadOnlyList<string> roots, SiteFolder folder)
    {
        var map = PilotMap.Read(pilot, asked.Question, site, roots);
        var name = MatchedCohorts.NameOf(asked.Question.Study, asked.Hash);
        var file = Path.Combine(folder.Maps, name + ".yaml");
        DurableFile.ReplaceText(file, map.Text);
        return new CohortRequest(name, file, map.Folder, Store: PilotMap.FindStore(pilot));
    }

    /// <summary>Lists the folders above a pilot, the nearest first. The paths of its map begin at one of them.</summary>
    public static List<string> ListParents(string pilot)
    {
        List<string> parents = [];
        for (var above = new DirectoryInfo(pilot).Parent; above is not null; above = above.Parent)
            parents.Add(above.FullName);
        return [.. parents, pilot];
    }
}

/// <summary>Requests the counts of a pilot in the data folder.</summary>
internal sealed record PilotCountRequest(string Question, string Pilot);
