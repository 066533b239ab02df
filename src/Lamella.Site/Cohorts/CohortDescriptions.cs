using System.Collections.Concurrent;

namespace Lamella.Site;

/// <summary>
/// Has workers describe cohorts, and remembers their answers. An answer serves only the very same question about files that nobody has
/// touched since. Nothing is stored, so a site that starts again hashes its files again. Thread-safe.
/// </summary>
/// <remarks>
/// On a cluster every worker queues, so the review's worker also answers what the rounds will ask. On the site's own machine,
/// that worker waits a while for the study (<see cref="ReviewWorker"/>).
/// </remarks>
internal sealed class CohortDescriptions(SiteFolder folder, IExecutor executor)
{
    /// <summary>A study needs three answers, so this serves about ten studies at a time.</summary>
    private const int MaxAnswers = 32;

    private readonly ConcurrentDictionary<string, (string Stamp, string Fingerprint)> fingerprints = new(StringComparer.Ordinal);
    private readonly OrderedDictionary<string, CohortDescription> answers = [];

    /// <summary>Finds a cohort's fingerprint; null if its files must be hashed.</summary>
    public string? FindFingerprint(SiteCohort cohort)
    {
        var stamp = FileStamp.Of(cohort);
        return fingerprints.TryGetValue(cohort.Name, out var known) && known.Stamp == stamp ? known.Fingerprint : null;
    }

    /// <param name="nameKey">Key for the patients' pseudonyms; null for none.</param>
    /// <param name="use">The study that uses the cohort; null for none.</param>
    /// <param name="running">The study as it will run. If a worker must start, it also answers what the rounds will ask.</param>
    /// <exception cref="LamellaException">A file is missing, or the data do not fit the study.</exception>
    public async Task<CohortDescription> GetAsync(SiteCohort cohort, byte[]? nameKey, StudyUse? use, StudyUse? running,
        CancellationToken cancellation)
    {
        // Taken before the worker reads, so that a change during its work outdates the answer.
        var stamp = FileStamp.Of(cohort);
        var asked = CreateJob(cohort).For(nameKey, use);
        lock (answers)
        {
            if (answers.TryGetValue(NameOf(stamp, asked), out var known))
                return known;
        }

        var further = running is null ? null : new FurtherQuestions(running, [cohort.NameKey, new ReleaseRegister(folder).NameKey]);
        var job = asked with { Further = further };
        var found = await AskAsync(job, FindSuccessor(use), cancellation);
        fingerprints[cohort.Name] = (stamp, found.Fingerprint);
        if (use is not null)
            Remember(NameOf(stamp, asked), found);
        foreach (var (question, answer) in job.ListFurther().Zip(found.Further ?? []))
            Remember(NameOf(stamp, question), answer);
        return found;
    }

    /// <summary>Describes only a cohort's first table, so that a patient can withdraw even if the slides' store is gone.</summary>
    public async Task<CohortDescription> GetTableAsync(SiteCohort cohort, CancellationToken cancellation)
    {
        var job = CreateJob(cohort).For(cohort.NameKey, study: null);
        var table = job.Map with { Tables = [job.Map.Tables[0]], Slides = null, Bags = "" };
        return await AskAsync(job with { Map = table }, successor: null, cancellation);
    }

    /// <summary>Forgets all answers, since they contain rosters that a purge or a withdrawal must remove.</summary>
    public void Forget()
    {
        lock (answers)
            answers.Clear();
    }

    private static DescribeJob CreateJob(SiteCohort cohort) => new()
    {
        Map = cohort.ToMap(),
        MapText = cohort.MapText,
        MapFile = cohort.MapFile,
        Salt = cohort.Salt,
        CoversBags = cohort.CoversBags,
        CoversSlideKinds = cohort.CoversSlideKinds,
    };

    private static string NameOf(string stamp, DescribeJob question) =>
        stamp + Convert.ToHexStringLower(SHA256.HashData(JobEncoding.Encode(question)));

    private static CohortDescription? ReadValid(JobResult result, DescribeJob job)
    {
        if (result.Cohort is not { } found || !WorkerResultValidator.IsValid(found, job.Study?.ReadProtocol()))
            return null;
        var running = job.Further?.Study.ReadProtocol();
        return (found.Further ?? []).All(IsValid) ? found : null;

        bool IsValid(CohortDescription? further) =>
            further is not null && further.Fingerprint == found.Fingerprint && WorkerResultValidator.IsValid(further, running);
    }

    /// <summary>Finds the job folder of a study that is being reviewed, and has not begun here.</summary>
    private JobFolder? FindSuccessor(StudyUse? use)
    {
        if (use is not { TriesLeak: true })
            return null;
        var study = new JobFolder(folder.JobsOf(ProtocolEncoding.Hash(use.ReadProtocol())));
        return Directory.Exists(study.FullName) ? null : study;
    }

    private Task<CohortDescription> AskAsync(DescribeJob job, JobFolder? successor, CancellationToken cancellation)
    {
        var questions = new WorkerQuestions(executor, folder.RequirePrivateJobs()) { Successor = successor };
        return questions.AskAsync(job, result => ReadValid(result, job), null, cancellation);
    }

    private void Remember(string question, CohortDescription answer)
    {
        lock (answers)
        {
            answers.Remove(question);
            answers.Add(question, answer);
            if (answers.Count > MaxAnswers)
                answers.RemoveAt(0);
        }
    }
}
