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

    /// <summary>Lists the folders at which the paths of a pilot's map may begin: those above its table, or above the pilot.</summary>
    public static List<string> ListRoots(string pilot)
    {
        var record = JsonFile.Read<RecordedPilot>(Path.Combine(pilot, SlideStoreFolder.PilotName), JsonSerializerOptions.Web);
        var aboveTables = (record?.Answers?.Tables ?? []).Where(File.Exists).SelectMany(ListParents);
        return [.. aboveTables, .. ListParents(pilot), pilot];
    }

    private static IEnumerable<string> ListParents(string path)
    {
        for (var above = new DirectoryInfo(path).Parent; above is not null; above = above.Parent)
            yield return above.FullName;
    }

    /// <summary>The part of a pilot's record that says where its table is.</summary>
    private sealed record RecordedPilot(RecordedAnswers? Answers);

    private sealed record RecordedAnswers(IReadOnlyList<string>? Tables);
}

/// <summary>Requests the counts of a pilot in the data folder.</summary>
internal sealed record PilotCountRequest(string Question, string Pilot);
