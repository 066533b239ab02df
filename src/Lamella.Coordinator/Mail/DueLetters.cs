namespace Lamella.Coordinator;

/// <summary>
/// Lists the e-mails that the ledger's state calls for, whether they were sent or not. None has a count, a result, or the reason that a
/// hospital gave, which could describe patients.
/// </summary>
internal sealed class DueLetters(FederationState state, KnownContacts contacts, DateTimeOffset now)
{
    /// <summary>Older news are no longer worth a message.</summary>
    public static readonly TimeSpan MaxAge = TimeSpan.FromDays(30);

    public List<Letter> List()
    {
        var waits = new StudyWaits(state, now.ToUnixTimeMilliseconds()).ListAll().Where(NeedsPerson);
        var news = state.Questions.Values.SelectMany(ListNews).Concat(state.Studies.Values.SelectMany(ListNews));
        return [.. waits.SelectMany(Address).Concat(news.SelectMany(Address)).DistinctBy(letter => letter.Key)];
    }

    private static IEnumerable<News> ListNews(QuestionState asked) =>
        from reply in asked.RepliedAt
        let verb = asked.AnswerOf(reply.Key)!.Counts is null ? "declined" : "answered"
        select new News(asked.Hash, asked.Question.Title, $"{reply.Key} has {verb} your question", reply.Value);

    private IEnumerable<News> ListNews(StudyState study)
    {
        foreach (var (site, time) in study.Times.Decided.Where(decision => study.HasDeclined(decision.Key)))
            yield return Create($"{site} has declined your study", time);

        var status = state.StatusOf(study);
        if (!status.IsOpen() && status != StudyStatus.Cancelled)
            yield return Create(status == StudyStatus.Failed ? "Your study has failed" : "Your study has finished", study.Times.Ended);

        foreach (var (site, time) in study.Times.Tissue)
        {
            if (study.TileReviews.ContainsKey(site))
                yield return Create($"{site} has sent its tissue review", time);
            else if (study.FindTissueTurn(site) == TissueTurn.Refused)
                yield return Create($"{site} cannot answer the tissue review", time);
        }

        News Create(string headline, long time) => new(study.Study, study.Protocol.Title, headline, time);
    }

    private bool NeedsPerson(StudyWait wait)
    {
        var hasLasted = now - wait.Since >= LivenessMonitor.MinSilence;
        return wait.Kind switch
        {
            // Connections and jobs often recover by themselves.
            WaitKind.Silence or WaitKind.Failure => wait.IsBlocking && hasLasted,

            // A site first says whether it can answer, unless it is away.
            WaitKind.TissueReview => hasLasted || state.Studies[wait.Study].TissueReports.ContainsKey(new SiteId(wait.Site)),

            // A refusal is among the news.
            _ => wait.Kind is not (WaitKind.Work or WaitKind.Refusal),
        };
    }

    private IEnumerable<Letter> Address(StudyWait wait)
    {
        foreach (var address in contacts.List(wait))
            yield return Letter.Of(wait, address, state.Federation) with { HasReminder = true };

        var isOwn = wait.Role == ContactRole.Researcher;
        var isStall = wait.Kind is WaitKind.Silence or WaitKind.Failure || (wait.IsBlocking && now - wait.Since >= StudyWait.Patience);
        if (!(isOwn || isStall) || FindResearcher(wait.Study) is not { } researcher)
            yield break;

        foreach (var address in HospitalContacts.Split(researcher.Addresses))
            yield return Letter.Of(wait, address, state.Federation) with { HasReminder = isOwn };
    }

    private IEnumerable<Letter> Address(News news)
    {
        var time = DateTimeOffset.FromUnixTimeMilliseconds(news.Time);
        if (FindResearcher(news.Study) is not { } researcher || time < researcher.Since || now - time > MaxAge)
            return [];

        var text = LetterText.Of(news.Headline, news.Title, $"{news.Headline}. The consortium's console says more.", state.Federation);
        return HospitalContacts.Split(researcher.Addresses).Select(to => new Letter($"{news.Study} {news.Headline} {news.Time}", to, text));
    }

    private ResearcherContact? FindResearcher(string hash) =>
        contacts.Researchers.GetValueOrDefault(state.Studies.GetValueOrDefault(hash)?.Proposal.ProposedBy ?? state.Questions[hash].AskedBy);

    /// <param name="Time">Milliseconds since 1970 UTC.</param>
    private sealed record News(string Study, string Title, string Headline, long Time);
}
