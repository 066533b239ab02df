using System.Collections.Concurrent;

namespace Lamella.Site;

/// <summary>
/// Reads a site's policy. Each call checks the file, so changes take effect at once. If it is missing or invalid, everything is forbidden.
/// Thread-safe.
/// </summary>
/// <param name="coordinator">The coordinator's address, host:port.</param>
/// <param name="purges">The purged studies; null for none.</param>
public sealed class SitePolicies(string path, string coordinator, TimeProvider time, PurgeRecords? purges = null) : IWorkPolicy
{
    private volatile LoadedPolicy? last;
    private int edition;
    private volatile bool wasBroken;

    /// <summary>Gets the coordinator's address, host:port.</summary>
    public string Coordinator => coordinator;

    /// <summary>Gets the text of the valid policy.</summary>
    /// <exception cref="LamellaException">See <see cref="Read"/>.</exception>
    public string ReadText() => Current().Text;

    /// <exception cref="LamellaException">The policy is missing (<see cref="ErrorCodes.PolicyRefused"/>) or invalid (<see
    /// cref="ErrorCodes.PolicyInvalid"/>).</exception>
    public SitePolicy Read() => Current().Policy;

    /// <summary>Gets the maximum bytes per second for files; null for no limit. While the file is invalid, the last valid value.</summary>
    public long? GetMaxBytesPerSecond() => LastGood()?.MaxBytesPerSecond;

    /// <summary>
    /// Gets how many days after a study's end its data are deleted; null for never. While the file is invalid, null, because deleted data
    /// cannot be restored.
    /// </summary>
    public int? GetRetentionDays()
    {
        try
        {
            return Read().RetentionDays;
        }
        catch (LamellaException)
        {
            return null;
        }
    }

    /// <summary>Gets the maximum number of processors for work; null for all. While the file is invalid, the last valid value.</summary>
    public int? GetMaxCores() => LastGood()?.MaxCores;

    /// <summary>Gets whether work may start without a sandbox. While the file is invalid, the last valid value.</summary>
    public bool AllowsUnconfinedWork() => LastGood()?.AllowsUnconfinedWork is true;

    /// <summary>Gets the reason why the policy forbids a study; null when it allows it.</summary>
    public string? GetBlockingReason(StudyState study)
    {
        try
        {
            var reading = Current();
            var against = reading.ObjectionsByStudy.GetOrAdd(study.Study, _ => PolicyRules.OfStudy(reading.Policy, coordinator, study));
            return against.Count > 0 ? string.Join("; ", against) : null;
        }
        catch (LamellaException fault)
        {
            return $"{fault.Fault} {fault.Remedy}";
        }
        catch (Exception fault)
        {
            // After any error the study is forbidden, and people can still reject or revoke it.
            return $"checking the policy failed ({fault.GetType().Name}), so the study is forbidden";
        }
    }

    public bool HasEnded(StudyState study) => purges?.Contains(study.Study) is true;

    public int Version
    {
        get
        {
            _ = LastGood();
            return Volatile.Read(ref edition);
        }
    }

    public bool CanScore(StudyState study, RunId run) => CanTrain(study, run) && Read().Metrics.Contains(SiteMetrics.TestMetrics);

    public bool CanTrain(StudyState study, RunId run) => PolicyRules.OfRun(study, run) is null && GetBlockingReason(study) is null
        && PolicyRules.IsWorkingTime(Read(), TimeOnly.FromDateTime(time.GetLocalNow().DateTime));

    public string? GetBlockingReason(StudyState study, SiteStatement statement) => statement switch
    {
        UpdateSubmitted or ModelScored or TilesReviewed or DataChecked when HasEnded(study) => "the study's data were purged here",
        UpdateSubmitted u => PolicyRules.OfRun(study, u.Run) ?? GetBlockingReason(study) ?? PolicyRules.OfUpdate(Read(),
            study with { Protocol = study.Protocol.ForModel(u.Run.Strategy) }, u.Round,
            new UpdateMade(u.Update, u.Bytes, u.Samples, u.FirstStep, u.Steps, u.Loss, u.HoldoutLoss, u.HoldoutSamples, u.BytesReceived)),
        ModelScored m => PolicyRules.OfRun(study, m.Run) ?? GetBlockingReason(study)
            ?? GetBlockingReason(SiteMetrics.TestMetrics)
            ?? (m.Calibration is null ? null : GetBlockingReason(SiteMetrics.TestCalibration)),
        TilesReviewed t => PolicyRules.OfRun(study, t.Run) ?? GetBlockingReason(study) ?? GetBlockingReason(SiteMetrics.TileCounts),
        DataChecked { Code.Length: > 0 } check when !KnownCodes.Contains(check.Code) => "its error code is unknown",
        DataChecked { TrainingPatients: not null } => GetBlockingReason(study)
            ?? (Read().SharesPatientCounts ? null : "tellCounts: the coordinator may not get the number of patients"),
        _ => null,
    };

    private string? GetBlockingReason(string metric) => Read().Metrics.Contains(metric) ? null : $"metrics: {metric} is not in the list";

    /// <summary>Throws if the policy forbids a study or a person's approval of it.</summary>
    /// <param name="person">The approver's name.</param>
    /// <param name="account">The approver's account on this machine.</param>
    /// <param name="metrics">The allowed metrics.</param>
    /// <param name="minPatients">Number of training patients in the smallest split.</param>
    /// <param name="rebuiltPatients">Number of patients whose row the simulated attack reconstructed; null without updates.</param>
    /// <exception cref="LamellaException">The policy forbids it (<see cref="ErrorCodes.PolicyRefused"/>); the message lists all
    /// reasons.</exception>
    public void Require(StudyState study, string person, string account, ImmutableArray<string> metrics, long minPatients,
        int? rebuiltPatients)
    {
        var policy = Read();
        var against = PolicyRules.OfStudy(policy, coordinator, study)
            .Concat(PolicyRules.OfApproval(policy, study.Protocol, person, account, metrics, minPatients, rebuiltPatients)).ToList();
        if (against.Count > 0)
            throw new LamellaException(ErrorCodes.PolicyRefused,
                $"This hospital's policy forbids the approval: {string.Join("; ", against)}.",
                $"Reject the study, or ask the people responsible for the policy to change '{path}'.");
    }

    private SitePolicy? LastGood()
    {
        try
        {
            return Read();
        }
        catch (LamellaException)
        {
            wasBroken = true;
            return last?.Policy;
        }
    }

    private LoadedPolicy Current()
    {
        if (!File.Exists(path))
            throw new LamellaException(ErrorCodes.PolicyRefused, $"There is no policy at '{path}', so all studies are forbidden.",
                "Create the file (docs/policy.md), then check it: ./lamella site policy FOLDER");
        var text = ReadFile();
        if (last is { } known && known.Text == text)
        {
            // An invalid file was changed back. Count that as a new edition, so that work that it blocked resumes.
            if (wasBroken)
                Interlocked.Increment(ref edition);
            wasBroken = false;
            return known;
        }

        var policy = PolicyReader.ReadOrThrow(path);
        wasBroken = false;
        Interlocked.Increment(ref edition);
        return last = new LoadedPolicy(text, policy, []);
    }

    private string ReadFile()
    {
        try
        {
            return TextBytes.Decode(File.ReadAllBytes(path));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new LamellaException(ErrorCodes.PolicyRefused, $"Reading the policy '{path}' failed ({fault.Message}), so all studies "
                + "are forbidden.", "Give the site's account permission to read the file.", fault);
        }
    }

    private sealed record LoadedPolicy(string Text, SitePolicy Policy,
        ConcurrentDictionary<string, IReadOnlyList<string>> ObjectionsByStudy);
}
