using System.Buffers;
using System.Runtime.CompilerServices;

namespace Lamella.Federation;

/// <summary>
/// Validates the fields of an event independently of earlier events: hashes, counts of at least 0, finite numbers, no empty required text.
/// README.md in this folder has the same rules for other verifiers.
/// </summary>
internal static class EventValidator
{
    /// <summary>Maximum count that every JSON reader represents exactly.</summary>
    private const long MaxCount = (1L << 53) - 1;

    /// <summary>The end of the year 9999.</summary>
    private const long MaxTime = 253_402_300_799_999;

    private const int HashLength = 64;

    /// <summary>Maximum length of a reason for withholding: too short to smuggle patient data.</summary>
    private const int MaxReasonLength = 120;

    private static readonly SearchValues<char> HexDigits = SearchValues.Create("0123456789abcdef");

    /// <summary>Validates an event: returns the fault, or null.</summary>
    public static string? GetError(LedgerEvent e) => e switch
    {
        SiteStatement x => Site(x.Site) ?? Number(x.Number, 1) ?? Head(x.Seen) ?? ValidateStatement(x),
        LedgerOpened x => Text(x.Federation) ?? Text(x.Scheme) ?? Text(x.PublicKey),
        SiteEnrolled x => Site(x.Site) ?? Text(x.PublicKey),
        SiteRemoved x => Site(x.Site) ?? Whole(x.Reason),
        SiteSuspected x => Site(x.Site) ?? Text(x.Reason),
        SiteReturned x => Site(x.Site),
        StatementRefused x => Site(x.Site) ?? Text(x.Code) ?? Text(x.Reason),
        StorageRecovered x => Text(x.Code) ?? Number(x.Since, 0, MaxTime),
        StudyProposed x => Hash(x.Study) ?? Text(x.Protocol) ?? Text(x.Purpose) ?? Each(x.Metrics, m => Text(m)) ?? Text(x.ProposedBy),
        QuestionAsked x => Hash(x.Study) ?? Text(x.Protocol) ?? Text(x.Purpose) ?? Text(x.AskedBy),
        TissueAsked x => Hash(x.Study) ?? Text(x.AskedBy) ?? Each(x.Kinds, kind => Text(kind)) ?? Whole(x.Class ?? ""),
        StudyCancelled x => Hash(x.Study) ?? Text(x.CancelledBy) ?? Whole(x.Reason),
        RunQueued x => Run(x.Run) ?? Text(x.QueuedBy),
        RunOpened x => Run(x.Run) ?? Hash(x.Model) ?? Each(x.ServerState, s => Hash(s)),
        RunWaiting x => Run(x.Run) ?? Text(x.Reason),
        RunContinued x => Run(x.Run),
        AttemptOpened x => Hash(x.Study) ?? Number(x.Attempt, 1) ?? Each(x.Sites, s => Site(s)) ?? Whole(x.Reason),
        RunRestarted x => Run(x.Run) ?? Number(x.Attempt, 1),
        // A run that never opened ends without a model.
        RunEnded x => Run(x.Run) ?? Named(x.Status) ?? (x.Model is "" ? null : Hash(x.Model)) ?? Whole(x.Reason),
        _ => InRound(e),
    };

    /// <summary>Gets whether a text is a SHA-256 in lower-case hex.</summary>
    public static bool IsHash(string? value) => value?.Length == HashLength && !value.AsSpan().ContainsAnyExcept(HexDigits);

    private static string? ValidateStatement(SiteStatement e) => e switch
    {
        HeadSeen => null,
        StudyApproved x => Hash(x.Study) ?? Text(x.Purpose) ?? Each(x.Metrics, m => Text(m)) ?? Text(x.Approver) ?? Text(x.Role)
            ?? Number(x.Expires ?? 0, 0, MaxTime) ?? Number(x.LeastSamples) ?? Number(x.MostSamples)
            ?? (x.Cohort is null ? null : Hash(x.Cohort))
            ?? (x.ReceivingKey is null ? null : Key(x.ReceivingKey)),
        StudyRefused x => Hash(x.Study) ?? Text(x.RefusedBy) ?? Whole(x.Reason),
        TissueReported x => Hash(x.Study) ?? Named(x.Turn),
        RecipientApproved x => Hash(x.Study) ?? Site(x.Recipient) ?? Text(x.Approver),
        ChangeRequested x => Hash(x.Study) ?? Text(x.RequestedBy) ?? Text(x.Reason),
        QuestionAnswered x => Hash(x.Study) ?? Text(x.AnsweredBy) ?? Whole(x.Reason)
            ?? (x.Counts?.Slides is { } slides ? Hash(slides.Contract) ?? Number(slides.Dimension, 1) : null),
        DataChecked x => Hash(x.Study) ?? (x.Code.Length == 0 ? null : Text(x.Code)) ?? Number(x.TrainingPatients ?? 0),
        ApprovalRevoked x => Hash(x.Study) ?? Text(x.RevokedBy) ?? Whole(x.Reason),
        UpdateSubmitted x =>
            Run(x.Run) ?? Hash(x.Base) ?? Hash(x.Update) ?? Number(x.Bytes) ?? Number(x.Samples) ?? Number(x.FirstStep) ?? Number(x.Steps)
            ?? Finite(x.Loss ?? 0) ?? Finite(x.HoldoutLoss ?? 0) ?? Number(x.HoldoutSamples) ?? Number(x.BytesReceived),
        WorkFailed x => Run(x.Run) ?? Text(x.Code),
        MaskKeyOffered x => Hash(x.Study) ?? Number(x.Attempt, 1) ?? Key(x.PublicKey),
        OwnModelSent x =>
            Run(x.Run) ?? Hash(x.File) ?? Number(x.Bytes) ?? Each(x.Recipients, r => Present(r) ?? Site(r.Site) ?? Key(r.Key)),
        OwnModelsTested x => Run(x.Run) ?? Each(x.Figures, figure => Present(figure) ?? Rival(figure)),
        ModelScored x =>
            Run(x.Run) ?? (ArmNames.IsScoredBySites(x.Arm) ? null : Wrong(nameof(x.Arm), "is unknown"))
                ?? Hash(x.Model) ?? Number(x.Patients)
            ?? Whole(x.Withheld) ?? (x.Withheld.Length <= MaxReasonLength ? null : Wrong(nameof(x.Withheld), "is too long"))
                ?? Each(x.Metrics, Metric) ?? (x.Difference is null ? null : Difference(x.Difference))
                ?? (x.OverClinical is null ? null : Difference(x.OverClinical))
                ?? (x.Calibration is null ? null : Calibrated(x.Calibration)) ?? Tally(x.Tally ?? []),
        TilesReviewed x => Run(x.Run) ?? Present(x.Counts) ?? Tiles(x.Counts),
        _ => Unknown(e),
    };

    private static string? InRound(LedgerEvent e) => e switch
    {
        RoundOpened x => Run(x.Run) ?? Named(x.Kind) ?? Hash(x.Model) ?? Each(x.ServerState, s => Hash(s))
            ?? Each(x.Heads, h => Present(h) ?? Site(h.Site) ?? Head(h.Head)),
        SitesSelected x =>
            Run(x.Run) ?? Each(x.Invited, s => Site(s)) ?? Each(x.Excluded, s => Present(s) ?? Site(s.Site) ?? Text(s.Reason)),
        ModelPublished x => Run(x.Run) ?? Number(x.Bytes),
        SiteStarted x => Run(x.Run) ?? Site(x.Site),
        UpdateAccepted x => Run(x.Run) ?? Site(x.Site) ?? Hash(x.Update) ?? Norm(x.Norm),
        UpdateRejected x => Run(x.Run) ?? Site(x.Site) ?? Hash(x.Update) ?? Text(x.Code) ?? Text(x.Reason),
        UpdateLate x => Run(x.Run) ?? Site(x.Site) ?? Hash(x.Update) ?? Named(x.Use) ?? Norm(x.Norm) ?? Whole(x.Reason),
        SiteExcluded x => Run(x.Run) ?? Site(x.Site) ?? Text(x.Reason),
        RoundClosed x => Run(x.Run) ?? Named(x.Result)
            ?? Each(x.Contributions, c => Present(c) ?? Site(c.Site) ?? Hash(c.Update) ?? Number(c.Samples) ?? Norm(c.Weight)),
        RoundAggregated x =>
            Run(x.Run) ?? Hash(x.Model) ?? Each(x.ServerState, s => Hash(s)) ?? (x.Aggregates is null ? null : Hash(x.Aggregates))
            ?? (x.Totals is null ? null : Totals(x.Totals)),
        RoundRecorded x => Run(x.Run),
        _ => Unknown(e),
    };

    private static string Unknown(LedgerEvent e) => $"a {e.GetType().Name} is unknown";

    private static string? Present(object? value, [CallerArgumentExpression(nameof(value))] string field = "") =>
        value is null ? Wrong(field, "is missing") : null;

    private static string? Text(string? value, [CallerArgumentExpression(nameof(value))] string field = "") =>
        value is "" ? Wrong(field, "is empty") : Whole(value, field);

    /// <summary>
    /// Validates a text that may be empty. Half a surrogate pair is invalid, because it would be read back as another character.
    /// </summary>
    private static string? Whole(string? value, [CallerArgumentExpression(nameof(value))] string field = "")
    {
        if (value is null)
            return Wrong(field, "is missing");
        for (var i = 0; i < value.Length; i++)
        {
            if (!char.IsSurrogate(value[i]))
                continue;
            if (!Rune.TryGetRuneAt(value, i, out _))
                return Wrong(field, "is not valid text");
            i++;
        }

        return null;
    }

    private static string? Hash(string? value, [CallerArgumentExpression(nameof(value))] string field = "") =>
        IsHash(value) ? null : Wrong(field, "is not a hash");

    private static string? Key(string value, [CallerArgumentExpression(nameof(value))] string field = "") =>
        Text(value, field) ?? (MaskKey.IsPublicKey(value) ? null : Wrong(field, "is not a key on P-256"));

    private static string? Site(SiteId value, [CallerArgumentExpression(nameof(value))] string field = "") =>
        SiteId.IsValid(value.Value) ? null : Wrong(field, "is not a site id");

    private static string? Run(RunId value, [CallerArgumentExpression(nameof(value))] string field = "") =>
        Hash(value.ProtocolSha256, field) ?? Text(value.Strategy, field);

    private static string? Head(Head? value, [CallerArgumentExpression(nameof(value))] string field = "") =>
        Present(value, field) ?? Hash(value!.Hash, field) ?? Number(value.Index, -1, MaxCount, field);

    private static string? Number(long value, long min = 0, long max = MaxCount,
        [CallerArgumentExpression(nameof(value))] string field = "") =>
        value >= min && value <= max ? null : Wrong(field, "is out of range");

    private static string? Finite(double value, [CallerArgumentExpression(nameof(value))] string field = "") =>
        double.IsFinite(value) ? null : Wrong(field, "is not finite");

    /// <summary>Validates a metric; an interval needs both ends and a value.</summary>
    private static string? Metric(ScoredMetric? x)
    {
        if (x is null || !MetricNames.All.Contains(x.Name))
            return "unknown";
        return Finite(x.Value ?? 0) ?? Finite(x.Low ?? 0) ?? Finite(x.High ?? 0)
            ?? (x.Low is null == x.High is null && (x.Low is null || (x.Value is not null && x.Low <= x.High)) ? null : "invalid interval");
    }

    private static string? Rival(RivalFigure x) =>
        Text(x.Arm) ?? Finite(x.Gain?.Value ?? 0) ?? Norm(x.Gain?.Error ?? 0) ?? (x.Metric is null ? null : Metric(x.Metric));

    private static string? Difference(SiteDifference x) =>
        x.PerSeed.IsDefault ? Wrong(nameof(x.PerSeed), "is missing") : Each(x.PerSeed, d => Finite(d)) ?? Finite(x.PatientVariance);

    private static string? Calibrated(SiteCalibration x) =>
        Each(x.Bins, b => Present(b) ?? Number(b.From) ?? Number(b.Positives) ?? Number(b.Negatives)) ?? Norm(x.Expected)
            ?? Finite(x.Line?.Intercept ?? 0) ?? Finite(x.Line?.Slope ?? 0) ?? Norm(x.Line?.SlopeError ?? 0);

    private static string? Totals(MaskedTotals x) => Finite(x.Loss ?? 0) ?? Finite(x.HoldoutLoss ?? 0)
        ?? Each(x.Dropped ?? [], name => Text(name)) ?? Tally(x.Tally ?? [])
        ?? Each(x.Patients ?? [], r =>
            Present(r) ?? Text(r.Label) ?? Norm(r.Percent ?? 0) ?? Finite(r.Mean ?? 0) ?? Norm(r.Deviation ?? 0));

    private static string? Tally(ImmutableArray<TallyTotal> tally) =>
        Each(tally, total => Present(total) ?? Text(total.Name) ?? Each(total.Cells, cell => Finite(cell)));

    private static string? Tiles(TileCounts x) => Number(x.Patients) ?? Number(x.Readers) ?? Finite(x.Kappa ?? 0)
        ?? Each(x.Categories, c => Present(c) ?? Text(c.Name) ?? Number(c.For) ?? Number(c.Against) ?? Number(c.Random)
            ?? Norm(c.DesignEffect))
        ?? Each(x.Proposals ?? [], pattern => Text(pattern))
        ?? Each(x.Needs ?? [], n => Present(n) ?? Text(n.Name) ?? Number(n.Patients) ?? Norm(n.Found) ?? Norm(n.Mistaken)
            ?? Each(n.Changes, c => Present(c) ?? Finite(c.Mean) ?? Norm(c.Deviation)));

    private static string? Norm(double value, [CallerArgumentExpression(nameof(value))] string field = "") =>
        double.IsFinite(value) && value >= 0 ? null : Wrong(field, "is not finite or below 0");

    private static string? Named<T>(T value, [CallerArgumentExpression(nameof(value))] string field = "")
        where T : struct, Enum => Enum.IsDefined(value) ? null : Wrong(field, "is unknown");

    private static string? Each<T>(ImmutableArray<T> values, Func<T, string?> fault,
        [CallerArgumentExpression(nameof(values))] string field = "")
    {
        if (values.IsDefault)
            return Wrong(field, "is missing");
        foreach (var value in values)
        {
            if (fault(value) is not null)
                return Wrong(field, "contains an invalid value");
        }

        return null;
    }

    /// <summary>Gets the field's name from the caller's expression, <c>x.Field</c>.</summary>
    private static string Wrong(string field, string reason) => $"{field.Split(' ')[0].Split('.')[^1]} {reason}";
}
