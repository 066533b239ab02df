namespace Lamella.Evidence;

/// <summary>Lists what is kept, where, and how long.</summary>
internal static class RetentionTexts
{
    private const string Open = "no time limit";

    /// <param name="hospital">The hospital that the dossier is for; null for a general dossier.</param>
    public static IReadOnlyList<DossierRetention> Of(StudyProtocol protocol, DossierHospital? hospital) =>
    [
        new("slides, tables, features", "hospital", "as the hospital decides; the study only reads them"),
        new("models received, training states, the hospital's own model, its updates, work records", "hospital", hospital switch
        {
            null => "as each hospital's policy says; otherwise until a person deletes them (site purge)",
            { Policy.RetentionDays: { } days } => $"{days} days after the study's end at this hospital, then deleted by the site",
            _ => $"{Open}; until a person deletes them (site purge)",
        }),
        new("egress log: every message sent", "hospital", Open),
        new("register of released sums: the sums, and keyed hashes of the patients behind them", "hospital",
            $"{Open}; it prevents a second sum that would reveal single patients"),
        .. !protocol.Plan.Sum.IsMasked ? [] : (DossierRetention[])
            [new("mask keys", "hospital", "until the study ends here; keep them out of backups")],
        .. protocol.Plan.Guarantee is null ? [] : (DossierRetention[])
            [new("privacy budget: what each study has spent, with keyed hashes of its patients", "hospital", Open)],
        new("who approved, rejected or revoked, and with which account", "hospital", Open),
        new("copy of the ledger", "hospital", $"{Open}; deleting an entry would break the chain of hashes"),
        new("updates", "coordinator", MessageTexts.DescribeUpdateRetention(protocol)),
        new("models, the strategy's state, sums over hospitals", "coordinator", Open),
        new("ledger: protocol, approvals with names and roles, patient counts, metrics", "coordinator, every site, "
            + "everyone who is given a copy", $"{Open}; deleting an entry would break the chain of hashes"),
    ];
}
