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
    public async Task<SiteQuestion> FindAsync(string name) => Describe(QuestionState.Find(await ReadAsync(), name));

    /// <summary>Gets a question with all that its answer can start from.</summary>
    /// <exception cref="LamellaException">The question does not exist.</exception>
    public async Task<SiteQuestion> ShowAsync(string name)
    {
        var all = await ReadAsync();
        var asked = QuestionState.Find(all, name);
        var stored = await FindStoredAsync(all, asked);
        return Describe(asked) with
        {
            Stored = stored is { IsCurrent: true } ? stored.Counts : null,
            StoredAt = stored?.Date,
            EarlierCohort = stored?.Cohort?.Cohort,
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
        if (asked.Question.Updates is not null)
        {
            throw new LamellaException(ErrorCodes.RequestRefused, "This question about new patients comes from an earlier release.",
                "Decline it. The researcher can propose the retraining without it.");
        }

        var own = new CohortStore(folder).Require(cohort);
        var (counts, doubts, warning) = await cohorts.CountAsync(asked.Question, identity.Site, own, cancellation);
        if (counts.Slides is { } slides)
        {
            counts = counts with { Slides = slides with { Declared = FindDeclared(asked.Question, own, slides) } };
            warning = AskedEncoder.CompareWithOthers(asked, identity.Site, counts.Slides) ?? warning;
        }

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
            : Repeat(await FindStoredAsync(all, asked));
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

    /// <summary>These texts leave the hospital, so they come from its map and never from the worker.</summary>
    private static DeclaredFeatures? FindDeclared(StudyQuestion question, SiteCohort cohort, ExtractedSlides slides)
    {
        var declared = DeclaredFeatures.Of(cohort.ToMap().DeclaredContract);
        return question.Contract is null && declared?.ContractSha256 == slides.Contract ? declared : null;
    }

    private static Release Repeat(StoredAnswer? stored)
    {
        if (stored is null)
            throw new LamellaException(ErrorCodes.UsageWrong, "This hospital has not answered such a question yet.", "Choose a cohort.");
        if (!stored.IsCurrent)
            throw new LamellaException(ErrorCodes.UsageWrong, SiteQuestion.DescribeChange(stored.Date), "Count the patients again.");
        return new Release(stored.Counts, stored.Cohort, Patients: null);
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
    private async Task<StoredAnswer?> FindStoredAsync(List<QuestionState> all, QuestionState asked)
    {
        var last = all.Where(other => other.Question.CountsSameAs(asked.Question)).MaxBy(other => other.FindCounts(identity.Site)?.Number);
        if (last?.FindCounts(identity.Site)?.Counts is not { } counts)
            return null;
        var binding = FindBinding(last.Hash);
        var isCurrent = binding is null || await IsUnchangedAsync(binding);
        return new StoredAnswer(counts, last.DateOf(identity.Site), binding, isCurrent);
    }

    /// <summary>Compares files and never counts. Otherwise a new answer would reveal that a withdrawn patient was eligible.</summary>
    private async Task<bool> IsUnchangedAsync(CohortBinding binding)
    {
        try
        {
            var cohort = new CohortStore(folder).Require(binding.Cohort);
            return await cohorts.FingerprintAsync(cohort, CancellationToken.None) == binding.Fingerprint;
        }
        catch (LamellaException)
        {
            // The files are gone or unreadable. Counting them again names the reason.
            return false;
        }
    }

    private CohortBinding? FindBinding(string hash) => new StudyCohorts(folder).Find(hash);

    /// <param name="Cohort">What was counted; null if the site's folder does not know it.</param>
    /// <param name="IsCurrent">False if the cohort's files have changed since.</param>
    private sealed record StoredAnswer(QuestionCounts Counts, DateTimeOffset Date, CohortBinding? Cohort, bool IsCurrent);

    /// <param name="Patients">The pseudonyms of those who pay for new counts; null if nothing new leaves.</param>
    private sealed record Release(QuestionCounts? Counts, CohortBinding? Cohort, ImmutableArray<string>? Patients);
}
