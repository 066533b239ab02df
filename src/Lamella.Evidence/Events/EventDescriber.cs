namespace Lamella.Evidence;

/// <summary>Describes every event in a sentence. Hashes are cut to 12 digits, and control characters are replaced.</summary>
internal static class EventDescriber
{
    private const int Digits = 12;

    /// <summary>Gets the sentence for an event.</summary>
    public static string Of(LedgerEvent e) => Plain(e switch
    {
        LedgerOpened x => $"The ledger of federation '{x.Federation}' opens, signed with {x.Scheme}.",
        SiteEnrolled x => $"{x.Site} joins with key {Tail(x.PublicKey)}.",
        SiteRemoved x => $"The coordinator removes {x.Site}: {x.Reason}",
        StatementRefused x => $"The coordinator rejects a statement from {x.Site} ({x.Code}): {x.Reason}",
        StorageRecovered x => $"The coordinator can write to its disk again, after a failure since {Time(x.Since)} ({x.Code}).",
        StudyProposed x => $"{x.ProposedBy} proposes study {Short(x.Study)} for: "
            + $"{x.Purpose.TrimEnd('.')}.{(x.Metrics.IsEmpty ? "" : $" Metrics requested: {List(x.Metrics)}.")}",
        QuestionAsked x => $"{x.AskedBy} asks question {Short(x.Study)} for: {x.Purpose.TrimEnd('.')}.",
        TissueAsked x => $"{x.AskedBy} asks which tissue the model of study {Short(x.Study)} relies on: {List(x.Kinds)}."
            + (x.Class is null ? "" : $" The class is {x.Class}."),
        StudyCancelled x => $"{x.CancelledBy} cancels study {Short(x.Study)}: {x.Reason}",
        SiteStatement x => Statement(x),
        RunQueued or RunOpened or RunWaiting or RunContinued or RunEnded => Run(e),
        SiteSuspected x => $"{x.Site} makes no progress, so the coordinator no longer waits for it: {x.Reason}",
        AttemptOpened x => $"Attempt {Number(x.Attempt)} of study {Short(x.Study)} begins with {Sites(x.Sites)}"
            + (x.Reason.Length > 0 ? $": {x.Reason}." : "."),
        RunRestarted x => $"Run {Name(x.Run)} enters attempt {Number(x.Attempt)}.",
        SiteReturned x => $"{x.Site} responds again.",
        _ => Round(e),
    });

    /// <summary>Formats a time for people, in UTC.</summary>
    public static string Time(long milliseconds) =>
        milliseconds < DateTimeOffset.MinValue.ToUnixTimeMilliseconds() || milliseconds > DateTimeOffset.MaxValue.ToUnixTimeMilliseconds()
            ? Number(milliseconds) + " ms"
            : DateTimeOffset.FromUnixTimeMilliseconds(milliseconds).ToString("yyyy-MM-dd HH:mm:ss.fff") + "Z";

    /// <summary>Replaces characters that could control a terminal.</summary>
    public static string Plain(string text) =>
        string.Concat(text.Select(c => char.IsControl(c) || char.GetUnicodeCategory(c) == UnicodeCategory.Format ? '\uFFFD' : c));

    /// <summary>Formats headed lines for a terminal.</summary>
    internal static string PlainFacts(IEnumerable<(string What, string Words)> facts) =>
        string.Join('\n', facts.Select(fact => Plain($"  {fact.What,-10}  {fact.Words}")));

    /// <summary>Replaces characters that could control a terminal, except line breaks.</summary>
    public static string PlainLines(string text) => string.Join('\n', text.Split('\n').Select(Plain));

    private static string Statement(SiteStatement e) => e switch
    {
        HeadSeen x => $"{x.Site} confirms ledger entry {Number(x.Seen.Index)}, hash {Short(x.Seen.Hash)}.",
        StudyApproved x => $"{x.Site} approves study {Short(x.Study)} ({x.Approver}, "
            + $"{x.Role}){(x.Expires is { } until ? $" until {Time(until)}" : "")}: "
            + $"{DescribeUpdates(x)}{(x.Cohort is { } cohort ? $" of cohort {Short(cohort)}" : "")}, metrics: "
            + $"{(x.Metrics.IsEmpty ? "none" : List(x.Metrics))}.",
        StudyRefused x => $"{x.Site} rejects study {Short(x.Study)} ({x.RefusedBy}): {x.Reason}",
        TissueReported x => $"{x.Site} reports its tissue review for study {Short(x.Study)}: {x.Turn.ToString().ToLowerInvariant()}",
        RecipientApproved x => $"{x.Site} lets {x.Recipient} test the models of study {Short(x.Study)} ({x.Approver})",
        ChangeRequested x => $"{x.Site} asks for a change to study {Short(x.Study)} ({x.RequestedBy}): {x.Reason}",
        QuestionAnswered x => x.Counts is null ? $"{x.Site} declines question {Short(x.Study)} ({x.AnsweredBy}): {x.Reason}"
            : $"{x.Site} answers question {Short(x.Study)} with noisy counts ({x.AnsweredBy}).",
        DataChecked x => $"{x.Site} checks its data for study {Short(x.Study)}: {(x.Code.Length == 0 ? "passed" : $"failed ({x.Code})")}"
            + $"{(x.TrainingPatients is > 0 and var patients ? $", {Number(patients)} training patients" : "")}.",
        ApprovalRevoked x => $"{x.Site} revokes its approval of study {Short(x.Study)} ({x.RevokedBy}): {x.Reason}",
        UpdateSubmitted x => $"{x.Site} submits update {Short(x.Update)} for round {Number(x.Round)} of {Name(x.Run)}: {Number(x.Samples)} "
            + $"patients, {Number(x.Steps)} steps{(x.Loss is { } loss ? $", loss {loss.ToString("0.####")}" : "")}.",
        MaskKeyOffered x => $"{x.Site} enters attempt {Number(x.Attempt)} of study {Short(x.Study)} with mask key {Tail(x.PublicKey)}.",
        WorkFailed x => $"{x.Site} fails in round {Number(x.Round)} of {Name(x.Run)} ({x.Code}){(x.Final ? " and will not retry" : "")}.",
        ModelScored x => $"{x.Site} tests {Model(x.Arm)} {Short(x.Model)} of "
            + $"{Name(x.Run)} on its own patients: {Scores(x)}.",
        OwnModelSent x => $"{x.Site} sends its own model of {Name(x.Run)}, encrypted for {List(x.Recipients.Select(r => r.Site.Value))}.",
        OwnModelsTested x => $"{x.Site} tests the hospitals' own models of {Name(x.Run)} on its own patients.",
        TilesReviewed x => $"{x.Site} names the tissue that decides the results of {Name(x.Run)}, in tiles of "
            + $"{Number(x.Counts.Patients)} patients: {List(x.Counts.Categories.Select(c => $"{c.Name} {Number(c.For + c.Against)}"))}."
            + (x.Counts.Proposals is { } patterns ? $" It proposes: {List(patterns)}." : ""),
        _ => throw Unknown(e),
    };

    private static string Model(string arm) => arm switch
    {
        ArmNames.OwnModels => "its own model",
        ArmNames.FineTuned => "its fine-tuned model",
        _ => "the federated model",
    };

    private static string Scores(ModelScored e) => e.Withheld.Length > 0
        ? $"results withheld, {e.Withheld}"
        : $"{Number(e.Patients)} test "
            + $"patients{(e.Metrics.FirstOrDefault() is { Value: { } value } first ? $", {first.Name} {value.ToString("0.###")}" : "")}";

    private static string Run(LedgerEvent e) => e switch
    {
        RunQueued x => $"{x.QueuedBy} queues run {Name(x.Run)}.",
        RunOpened x => $"Run {Name(x.Run)} starts from model {Short(x.Model)}.",
        RunWaiting x => $"Run {Name(x.Run)} waits: {x.Reason}",
        RunContinued x => $"Run {Name(x.Run)} resumes.",
        RunEnded x => $"Run {Name(x.Run)} ends: {StatusText.Of(x.Status)}"
            + $"{(x.Model.Length > 0 ? $", model {Short(x.Model)}" : "")}.{(x.Reason.Length > 0 ? " " + x.Reason : "")}",
        _ => throw Unknown(e),
    };

    private static string Round(LedgerEvent e) => e switch
    {
        RoundOpened x => x.Kind switch { RoundKind.Training => "Round", RoundKind.Tally => "Evaluation round", _ => "Preparation round" }
            + $" {Of(x.Round, x.Run)} starts "
            + $"from model {Short(x.Model)}.",
        SitesSelected x => $"Round {Of(x.Round, x.Run)} invites "
            + $"{Sites(x.Invited)}"
            + $"{(x.Excluded.IsEmpty ? "" : "; excluded: " + string.Join(", ", x.Excluded.Select(s => $"{s.Site} ({s.Reason})")))}.",
        ModelPublished x => $"The files of round {Of(x.Round, x.Run)} are ready, {Number(x.Bytes)} bytes.",
        SiteStarted x => $"{x.Site} starts round {Of(x.Round, x.Run)}.",
        UpdateAccepted x => $"The coordinator accepts update {Short(x.Update)} from {x.Site} for round {Of(x.Round, x.Run)}.",
        UpdateRejected x => $"The coordinator rejects update {Short(x.Update)} from {x.Site} for round "
            + $"{Of(x.Round, x.Run)} ({x.Code}): {x.Reason}",
        UpdateLate { Use: LateUse.NextRound } x => $"Update {Short(x.Update)} from {x.Site} for round {Of(x.Round, x.Run)} is "
            + "late; the next round uses it.",
        UpdateLate x => $"Update {Short(x.Update)} from {x.Site} for round {Of(x.Round, x.Run)} is late and not used: {x.Reason}",
        SiteExcluded x => $"The coordinator excludes {x.Site} from round {Of(x.Round, x.Run)}: {x.Reason}",
        RoundClosed x => $"Round {Of(x.Round, x.Run)} closes "
            + $"{(x.Result == RoundResult.Complete ? "with every site" : "without some sites")}; "
            + $"updates used: {(x.Contributions.IsEmpty ? "none" : Sites(x.Contributions.Select(c => c.Site)))}.",
        RoundAggregated x => $"Round {Of(x.Round, x.Run)} produces model {Short(x.Model)}."
            + (x.Totals?.Dropped is { IsEmpty: false } dropped ? $" Too few patients have: {List(dropped)}." : ""),
        RoundRecorded x => $"Round {Of(x.Round, x.Run)} is complete.",
        _ => throw Unknown(e),
    };

    private static InvalidOperationException Unknown(LedgerEvent e) => new($"EventWords does not describe {e.GetType().Name}.");

    private static string Of(int round, RunId run) => $"{Number(round)} of {Name(run)}";

    /// <summary>Under a guarantee, a hospital declares one fixed number in place of its true count.</summary>
    private static string DescribeUpdates(StudyApproved approval) => approval.LeastSamples == approval.MostSamples
        ? $"updates that declare {Number(approval.MostSamples)} patients"
        : $"updates from {Number(approval.LeastSamples)} to {Number(approval.MostSamples)} patients";

    private static string Sites(IEnumerable<SiteId> sites) => List(sites.Select(s => s.Value));

    private static string List(IEnumerable<string> words) => string.Join(", ", words);

    private static string Name(RunId run) => $"{Short(run.ProtocolSha256)}/{run.Strategy}/{run.Seed.ToString()}";

    private static string Number(long number) => number.ToString();

    private static string Short(string hash) => hash.Length > Digits ? hash[..Digits] : hash;

    /// <summary>Gets the end of a key: keys of one scheme begin alike.</summary>
    private static string Tail(string key) => key.Length > Digits ? "…" + key[^Digits..] : key;
}
