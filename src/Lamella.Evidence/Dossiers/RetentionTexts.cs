namespace Lamella.Evidence;

/// <summary>Lists what is kept, where, and how long.</summary>
internal static class RetentionTexts
{
    private const string OneRound = "until the next round is recorded at the latest, then deleted";

    private const string Open = "no time limit";

    public static DossierRetention MaskKeys { get; } = new("mask keys", "hospital", "until the study ends here; keep them out of backups");

    public static DossierRetention Budget { get; } =
        new("privacy budget: what each study has spent, with keyed hashes of its patients", "hospital", Open);

    public static IReadOnlyList<DossierRetention> Of(DossierSubject subject) =>
    [
        new("slides, tables, features", "hospital", "as the hospital decides; the study only reads them"),
        new(DescribeWorkFiles(subject), "hospital", subject.Hospital switch
        {
            null => "as each hospital's policy says; otherwise until a person deletes them (site purge)",
            { Policy.RetentionDays: { } days } => $"{days} days after the study's end at this hospital, then deleted by the site",
            _ => $"{Open}; until a person deletes them (site purge)",
        }),
        new("egress log: every message sent", "hospital", Open),
        new("register of released sums: the sums, and keyed hashes of the patients behind them", "hospital",
            $"{Open}; it prevents a second sum that would reveal single patients"),
        .. subject.Texts.ListRecords(),
        new("who approved, rejected or revoked, and with which account", "hospital", Open),
        new("copy of the ledger", "hospital", $"{Open}; deleting an entry would break the chain of hashes"),
        new(HeldOutTexts.OnlyTests(subject) ? "files of totals" : "updates", "coordinator",
            DescribeUpdates(subject)),
        new("models, the strategy's state, sums over hospitals", "coordinator", Open),
        new("ledger: protocol, approvals with names and roles, patient counts, metrics", "coordinator, every site, "
            + "everyone who is given a copy", $"{Open}; deleting an entry would break the chain of hashes"),
    ];

    /// <summary>Says how long the coordinator keeps a hospital's files.</summary>
    public static string DescribeUpdates(DossierSubject subject) =>
        HeldOutTexts.IsAlone(subject) ? $"{OneRound}; the totals stay in the ledger" : $"masked, {OneRound}";

    private static string DescribeWorkFiles(DossierSubject subject) => HeldOutTexts.OnlyTests(subject)
        ? "models received, the hospital's files of totals, work records"
        : "models received, training states, the hospital's own model, its updates, work records";
}
