using static Lamella.Site.Console.SiteConsole;

namespace Lamella.Site.Console;

/// <summary>Decides what waits for whom at a hospital.</summary>
internal static class WaitingTasks
{
    /// <summary>Lists the tasks of a person: problems of the site first, then the newest.</summary>
    public static List<WaitingTask> List(string person, IReadOnlyCollection<string> roles, SiteStatus status,
        IEnumerable<SiteQuestion> questions)
    {
        var problems = ListFindings(status, HealthVerdict.Fail);
        var reviews = status.Studies.SelectMany(study => ListOfTissue(study, person));
        var requests = status.Studies.SelectMany(ListOfStudy).Concat(reviews).Concat(questions.SelectMany(ListOfQuestion));
        var warnings = ListFindings(status, HealthVerdict.Warn);
        var all = problems.Concat(requests.OrderByDescending(task => task.Entry.Time)).Concat(warnings);
        return [.. all.Where(task => roles.Contains(task.Role))];
    }

    private static IEnumerable<WaitingTask> ListOfStudy(SiteStudy study)
    {
        var address = StudyRoutes.AddressOf(study.Study);
        if (StudyTurn.Of(study).NeedsDecision && study.RequestedChange is null)
            yield return new WaitingTask(Steward, "Read and decide", address, InboxEntry.Of(study));
    }

    private static IEnumerable<WaitingTask> ListOfTissue(SiteStudy study, string person)
    {
        if (study.Tissue is not { } task)
            yield break;
        var address = StudyRoutes.AddressOf(study.Study);
        var entry = InboxEntry.Of(study) with { Standing = "asks which tissue matters", Tone = "warn" };
        var unnamed = task.Tiles - task.CountNamedBy(person);
        if (task.Stage is TissueStage.Naming or TissueStage.Signing && unnamed > 0)
            yield return new WaitingTask(Pathologist, $"Name {Readable.Counted(unnamed, "tile")}", $"{address}/tiles", entry);
        if (task.Stage == TissueStage.Signing)
            yield return new WaitingTask(Steward, "Sign the tissue counts", $"{address}/tissue", entry);
        if (task.Obstacle?.Code == ErrorCodes.PolicyRefused)
            yield return new WaitingTask(Administrator, "See what the policy forbids", address, entry);
    }

    private static IEnumerable<WaitingTask> ListOfQuestion(SiteQuestion asked)
    {
        if (asked.Answer is null)
            yield return new WaitingTask(Steward, "Count and answer", QuestionRoutes.AddressOf(asked.Hash), InboxEntry.Of(asked));
    }

    private static IEnumerable<WaitingTask> ListFindings(SiteStatus status, HealthVerdict verdict) =>
        status.Health.Where(finding => finding.Verdict == verdict && finding.Check != WaitingHealth.Check).Select(InboxEntry.Of)
            .Select(entry => new WaitingTask(Administrator, "See what to do", entry.Address, entry));
}
