namespace Lamella.Coordinator.Console;

/// <summary>Finds what waits for the people of the consortium.</summary>
/// <param name="questions">The questions, the newest first.</param>
internal sealed class ConsortiumTasks(FederationView view, List<ListedStudy> studies, List<QuestionState> questions, DateTimeOffset now)
{
    public IEnumerable<ConsortiumTask> ListForOperators()
    {
        foreach (var finding in view.Health.Where(finding => finding.Verdict == HealthVerdict.Fail))
            yield return new ConsortiumTask("The coordinator has a problem", finding.Found, "See what to do",
                "#health");
        foreach (var site in view.Waiting)
            yield return new ConsortiumTask(site, "It has joined, and waits for admission.", "Admit it", "/hospitals");
    }

    public IEnumerable<ConsortiumTask> ListForResearchers()
    {
        foreach (var study in view.Studies)
        {
            foreach (var site in study.ListAskingSites())
                yield return new ConsortiumTask(TitleOf(study), $"{site.Site} has asked for a change: {site.RequestedChange}",
                    "Read the request", StudyPage.AddressOf(study.Study));
        }

        foreach (var study in view.Studies.Where(study => study.Status is StudyStatus.Proposed or StudyStatus.Approved))
        {
            var declined = string.Join(", ", study.Sites.Where(site => site.DeclinedBecause is not null).Select(site => site.Site));
            if (declined.Length > 0)
                yield return new ConsortiumTask(TitleOf(study), $"The study has not started, and was declined by {declined}.", "Read why",
                    StudyPage.AddressOf(study.Study));
        }

        foreach (var asked in questions.DistinctBy(asked => asked.Question.Study).Where(AwaitsDraft))
        {
            var replies = $"{asked.CountAnswered()} of {asked.Question.Sites.Length} hospitals have replied to {asked.AskedBy}.";
            yield return new ConsortiumTask(asked.Question.Title, $"{replies} You can draft the study.", "Read the answers",
                AskingRoutes.AddressOf(asked.Hash));
        }
    }

    private string TitleOf(StudyView study) => studies.First(listed => listed.Study.Study == study.Study).Progress.Title;

    /// <summary>A draft keeps its question's title or name, by which its study is recognised.</summary>
    private bool AwaitsDraft(QuestionState asked)
    {
        if (asked.CountedAt.IsEmpty || asked.Question.Updates is not null)
            return false;
        var lastNews = DateTimeOffset.FromUnixTimeMilliseconds(asked.CountedAt.Values.Append(asked.Time).Max());
        var later = studies.Where(listed => listed.Proposed.ToUnixTimeMilliseconds() >= asked.Time);
        var isProposed = later.Any(listed => listed.Progress.Title == asked.Question.Title || listed.Study.Name == asked.Question.Study);
        return !isProposed && now - lastNews < StudyWaits.QuestionPatience;
    }
}

/// <param name="Action">The words of the button that leads to it.</param>
internal sealed record ConsortiumTask(string Subject, string Reason, string Action, string Address);
