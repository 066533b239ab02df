namespace Lamella.Evidence;

/// <summary>Writes <c>SHARING.md</c>, which says beside a study's files who may have each.</summary>
internal static class SharingNote
{
    public const string FileName = "SHARING.md";

    /// <summary>Up to 0.7.0, the note of one cohort listed its exact files under this heading.</summary>
    private const string UnclearedHeading = "## For the public, after your own check";

    /// <summary>Says who may have a report.</summary>
    public static string DescribeReport(ReportView view)
    {
        var members = NameMembers(view);
        if (FileAudiences.FindObstacle(view) is { } obstacle)
            return $"This report is for {members}. Lamella has not cleared it of small groups, because {obstacle}.";
        if (view.Findings.Clearance is null)
            return $"This report is for {members}, because it can describe small groups. Publish {ReportWriter.FileName}.";

        if (view.Protocol.IsPrivate && !view.IsSimulated)
            return "This report may be published. Differential privacy covers its figures and counts.";

        var cell = view.Protocol.Reporting.MinimumCell;
        var groups = view.IsOneCohort ? "an outcome or a characteristic" : "a hospital, an outcome or a characteristic";
        return $"This report may be published. It withholds what would count fewer than {cell} patients of {groups}. "
            + $"Its curves and two-by-two tables count outcomes among at least {cell} patients with similar scores.";
    }

    /// <summary>Lists a study's reports for the terminal, and says why if a local study has none that may be published.</summary>
    public static IEnumerable<string> ListReports(string folder, StudyProtocol study, string label)
    {
        yield return $"{label}: {Path.Combine(folder, ReportWriter.FileName)}";
        if (FileAudiences.NameOwnReport(folder, study) == FileAudiences.MembersReport)
        {
            yield return $"With all small groups, for your project only: {Path.Combine(folder, FileAudiences.MembersReport)}";
            yield break;
        }

        var view = new ReportView(study, ReportFindings.Read(folder, study));
        if (!view.IsLocal || view.Course.IsOfPilot || FileAudiences.IsCleared(view))
            yield break;

        yield return DescribeReport(view);
        if (view.Course.Cohorts.Any(cohort => cohort.IsSmall))
            yield return "To get a public report without that cohort: docs/explanations/publishing.md#a-study-on-one-computer";
    }

    /// <summary>Points to the note of a results folder, or says how one of an earlier release gets one.</summary>
    public static string PointTo(string folder)
    {
        var path = Path.Combine(folder, FileName);
        if (File.Exists(path))
            return $"Who may have each file: {path}";
        return "An earlier release wrote this report, which can describe small groups. Before you publish it, delete "
            + $"{Path.Combine(folder, ReportFindings.FileName)} and repeat the command.";
    }

    /// <summary>Gets whether an earlier release has offered files for publication that can describe single patients.</summary>
    public static bool OffersUnclearedFiles(string folder)
    {
        var path = Path.Combine(folder, FileName);
        return File.Exists(path) && File.ReadLines(path).Contains(UnclearedHeading);
    }

    public static void Write(string folder, ReportView view)
    {
        // The results are written last, because they mark the folder as finished. Earlier reports come and go.
        var names = new DirectoryInfo(folder).GetFileSystemInfos().Select(entry => entry.Name).Union([ResultsFile.ResultsName]);
        var listed = names.Except([FileName, StudyFiles.ByModelName, EarlierReports.FolderName]).Where(name => !name.StartsWith('.'));
        var byAudience = listed.Order(StringComparer.Ordinal).ToLookup(name => FileAudiences.Of(name, view));

        List<string> paragraphs = ["# Who may have these files"];
        if (!view.Figures.Models.IsEmpty)
            paragraphs.Add($"The same rules hold for each model's folder in `{StudyFiles.ByModelName}`.");
        foreach (var audience in Enum.GetValues<Audience>())
        {
            paragraphs.AddRange(Introduce(audience, view));
            if (byAudience.Contains(audience))
                paragraphs.Add(string.Join('\n', byAudience[audience].Select(name => $"- `{name}`")));
        }

        DurableFile.ReplaceText(Path.Combine(folder, FileName), string.Join("\n\n", paragraphs) + "\n");
    }

    private static string NameMembers(ReportView view) => view.IsLocal ? "members of your project" : "members of the consortium";

    private static IEnumerable<string> Introduce(Audience audience, ReportView view) => audience switch
    {
        Audience.Public => IntroducePublic(view),
        Audience.Members => IntroduceMembers(view),
        _ =>
        [
            "## Stay at home",
            "Every other file stays on this computer, and so do replaced reports in `earlier`. Predictions and rosters name patients.",
        ],
    };

    private static IEnumerable<string> IntroducePublic(ReportView view)
    {
        yield return "## For the public";
        yield return MarkdownText.Escape(DescribeReport(view));
        if (FileAudiences.IsCleared(view))
            yield return "Publish only the final version. Of other studies on these patients, only those that it retrains were compared.";
    }

    private static IEnumerable<string> IntroduceMembers(ReportView view)
    {
        const string Protected = "Differential privacy protects the model. The consortium decides who gets its passport.";
        yield return $"## For {NameMembers(view)}";
        yield return view.Protocol.IsPrivate && !view.IsSimulated
            ? "These files describe single hospitals, or hold the model. The consortium decides whether to publish them."
            : "Counts of a few patients can be read or calculated from these files. Do not publish them.";
        if (!view.Setting.IsTest)
            yield return MarkdownText.Escape(FileAudiences.WarnOfModel(view.Protocol, view.IsSimulated) ?? Protected);
    }
}
