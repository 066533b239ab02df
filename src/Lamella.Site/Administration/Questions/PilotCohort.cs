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
        // The record of a further study is that of its project.
        var files = new[] { pilot, Path.GetFullPath("../..", pilot) }.Select(folder => Path.Combine(folder, SlideStoreFolder.PilotName));
        var records = files.Select(file => JsonFile.Read<RecordedPilot>(file, JsonSerializerOptions.Web, version: 2));
        var requests = records.SelectMany(record => (record?.Studies?.Values.Select(own => own.Request) ?? []).Prepend(record?.Answers));
        var aboveTables = requests.SelectMany(request => request?.Tables ?? []).Where(File.Exists).SelectMany(ListParents);
        return [.. aboveTables, .. ListParents(pilot), pilot];
    }

    private static IEnumerable<string> ListParents(string path)
    {
        for (var above = new DirectoryInfo(path).Parent; above is not null; above = above.Parent)
            yield return above.FullName;
    }

    /// <summary>The part of a pilot's record that says where its table is.</summary>
    /// <param name="Answers">The request of a pilot up to 0.6.0.</param>
    private sealed record RecordedPilot(RecordedAnswers? Answers, Dictionary<int, RecordedStudy>? Studies);

    private sealed record RecordedStudy(RecordedAnswers? Request);

    private sealed record RecordedAnswers(IReadOnlyList<string>? Tables);
}

/// <summary>Requests the counts of a pilot in the data folder.</summary>
internal sealed record PilotCountRequest(string Question, string Pilot);
