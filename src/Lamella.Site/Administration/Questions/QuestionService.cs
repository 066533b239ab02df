using System.Collections.Concurrent;

namespace Lamella.Site;

/// <summary>
/// Leads a data steward from a question to its answer. The worker counts exactly; the site adds the noise, and books it against the
/// privacy budget before the answer is signed.
/// </summary>
internal sealed class QuestionService(ISiteAccess site, SiteIdentity identity, SiteFolder folder, SitePolicies policies,
    CohortService cohorts, SiteWorker worker, TimeProvider time)
{
    private readonly StudyApprovals approvals = new(folder, identity.Site, policies, cohorts, time);
    private readonly ConcurrentDictionary<string, CountedCohort> counted = [];

    /// <summary>Lists the questions to this hospital, the newest first.</summary>
    public async Task<List<SiteQuestion>> ListAsync() => (await ReadAsync()).ConvertAll(Describe);

    /// <exception cref="LamellaException">The question does not exist.</exception>
    public async Task<SiteQuestion> ShowAsync(string name)
    {
        var all = await ReadAsync();
        var asked = QuestionState.Find(all, name);
        return Describe(asked) with
        {
            Stored = FindStored(all, asked)?.Counts,
            Counted = counted.GetValueOrDefault(asked.Hash),
            FirstSigner = approvals.FindFirst(asked.Hash)?.By,
        };
    }

    /// <summary>Counts a cohort's patients. Nothing leaves.</summary>
    /// <exception cref="LamellaException">The data do not fit the question, or there is a doubt about a column.</exception>
    public async Task<CountedCohort> CountAsync(string name, string cohort, CancellationToken cancellation)
    {
        var asked = QuestionState.Find(await ReadAsync(), name);
        counted.TryRemove(asked.Hash, out _);
        var (counts, doubts, warning) =
            await cohorts.CountAsync(asked.Question, identity.Site, new CohortStore(folder).Require(cohort), cancellation);
        var found = counted[asked.Hash] = new CountedCohort(cohort, counts, doubts, warning);
        return doubts.IsEmpty ? found : throw DataDoubt.ToException(doubts);
    }

    /// <returns>Whether the reply was sent; false when a second person must sign.</returns>
    /// <exception cref="LamellaException">The data do not fit, or the policy or the privacy budget forbids the answer.</exception>
    public async Task<bool> ReplyAsync(QuestionReply reply, string account, CancellationToken cancellation)
    {
        var all = await ReadAsync();
        var asked = QuestionState.Find(all, reply.Question);
        var (counts, cohort, patients) = reply.Reason is not null ? new Release(null, null, null)
            : reply.Cohort is { } name ? await DrawAsync(asked, name, cancellation)
            : FindStored(all, asked) is { } stored ? new Release(stored.Counts, new StudyCohorts(folder).Find(stored.Study), null)
            : throw new LamellaException(ErrorCodes.UsageWrong, "This hospital has not answered such a question yet.", "Choose a cohort.");
        var decision = new StudyAnswer
        {
            Study = asked.Hash,
            Kind = counts is null ? StudyAnswerKind.Refuse : StudyAnswerKind.Approve,
            By = reply.By,
            Role = "data steward",
            Reason = reply.Reason ?? "",
            Cohort = reply.Cohort ?? "",
            Dossier = cohort?.Fingerprint ?? "",
        };
        return await site.RunAsync(agent => approvals.Submit(asked, decision, account, signers =>
        {
            agent.AnswerQuestion(asked.Hash, signers, decision.Reason, counts, () =>
            {
                if (patients is not null)
                    worker.Pipeline.Budget!.Book(counts!, patients.Value, approvals.FindOthersWithNoise(agent.View, asked.Hash));
                if (cohort is not null)
                    new StudyCohorts(folder).Bind(asked.Hash, cohort.Cohort, cohort.Fingerprint);
            });
            counted.TryRemove(asked.Hash, out _);
        }));
    }

    private async Task<Release> DrawAsync(QuestionState asked, string cohort, CancellationToken cancellation)
    {
        var exact = await CountAsync(asked.Hash, cohort, cancellation);
        var table = await cohorts.DescribeAsync(new CohortStore(folder).Require(cohort), worker.Pipeline.NameKey, null, cancellation);
        var draws = new DrawSource(identity.Site.Value, RandomNumberGenerator.GetBytes(DrawSource.SecretBytes));
        return new(exact.Counts.AddNoise(draws.Open(0, Purposes.AnswerNoise)), new CohortBinding(cohort, table.Fingerprint),
            table.Patients);
    }

    private Task<List<QuestionState>> ReadAsync() => site.RunAsync(agent =>
        agent.View.Questions.Values.Where(asked => asked.Question.Names(identity.Site)).OrderByDescending(asked => asked.Time).ToList());

    private SiteQuestion Describe(QuestionState asked) =>
        new(asked.Hash, asked.Question, asked.Purpose, asked.AskedBy, asked.AnswerOf(identity.Site), policies.GetBlockingReason(asked))
        {
            Asked = DateTimeOffset.FromUnixTimeMilliseconds(asked.Time),
        };

    /// <summary>The ledger is the store, so a restored site still finds its answers.</summary>
    private QuestionAnswered? FindStored(List<QuestionState> all, QuestionState asked) =>
        all.Where(other => other.Question.CountsSameAs(asked.Question)).SelectMany(other => other.Answers)
            .Where(answer => answer.Site == identity.Site && answer.Counts is not null).MaxBy(answer => answer.Number);

    /// <param name="Patients">The pseudonyms of those who pay for new counts; null if nothing new leaves.</param>
    private sealed record Release(QuestionCounts? Counts, CohortBinding? Cohort, ImmutableArray<string>? Patients);
}
