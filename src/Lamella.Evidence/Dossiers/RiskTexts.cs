namespace Lamella.Evidence;

/// <summary>Describes the risks that remain when all protections work (docs/threat-model.md).</summary>
internal static class RiskTexts
{
    /// <summary>Gets what the coordinator sees of one hospital, as a sentence.</summary>
    public static string CoordinatorSees(StudyProtocol protocol) => protocol.IsEvaluation
        ? $"Nothing is trained. Hospitals test the finished model {Readable.Hash(protocol.Start!.Model)}, and the coordinator sees the "
            + "results that they sign."
        : $"{char.ToUpperInvariant(Disclosure.ForEveryone[0])}{Disclosure.ForEveryone[1..].TrimEnd('.')}. No noise is added "
            + "to hide single patients.";

    /// <summary>Lists the remaining risks of a study.</summary>
    /// <param name="leak">What a trial attack recovered from the hospital's updates, as a sentence; null if none was run.</param>
    public static IReadOnlyList<DossierLine> Of(StudyProtocol protocol, string? leak)
    {
        var training = protocol.Sites.Count(s => s.Role == SiteRole.Train);
        List<DossierLine> risks = protocol.IsEvaluation ?
        [
            new("Results can reveal a patient's outcome", "Someone who chooses the model can make its results depend on one patient whose "
                + "values they know. The smallest cell counts patients of an outcome, and does not prevent this. Approve models of "
                + "known origin, and ask for the passport."),
        ] :
        [
            new("An update can contain a patient's values", $"{(leak is null ? "" : leak + " ")}A better attack may find more. The "
                + "hospital must trust the coordinator's staff not to try, or reject the study."),
            new("The final model may reveal who it was trained on",
                "Someone who has the model may be able to tell that a particular person's data were used, and perhaps more about them. "
                    + "Lamella does not prevent this."),
            new("Patient counts are shared",
                "Each update states its number of training patients, whatever the smallest cell and the hospital's policy say, because "
                    + "that number sets its weight. "
                + "An approval states the number only if the hospital's policy shares counts; otherwise it states a rounded limit."),
            new("The training program could hide data in weights", "The hospital can protect itself by building the program from source."),
            new("Network traffic reveals activity", "Someone who observes the network sees when a hospital trains "
                + "and how large the model is."),
        ];
        risks.AddRange(
        [
            new("Names of staff are shared", "The ledger permanently records the names and roles of those who approve, reject or revoke."),
            new("A study can ask too much", "The coordinator proposes protocols and admits sites, and may run some sites itself. The "
                + "hospital sees the purpose, the protocol and the sites' names, but cannot verify who runs a site."),
            new("A withheld result may be worked out", "This is possible if the result over all hospitals and those of all "
                + "other hospitals are known."),
        ]);
        if (protocol.Reporting.TileCategories is not null)
            risks.Add(new DossierLine("Counts of tissue are shared", "If pathologists at the hospital name the tissue of tiles, counts "
                + "leave, and means of how results change without a tissue. Counts of fewer patients than the smallest cell are "
                + "rounded, and means of so few stay at the hospital. Together with those of a second study, counts could tell one "
                + "patient's tissue, so each patient is counted for one study only. All stay in every copy of the ledger."));
        risks.Add(new DossierLine("The number of test patients is shared", "Each result states on how many patients it rests, whatever the "
            + "hospital's policy says about counts."));
        if (training == 2)
            risks.Insert(2, new DossierLine("The other hospital can work out this one's updates", "With two training sites, each can "
                + "compute the other's update from its own update and the federated models before and after."));
        if (protocol.Reporting.MinimumCell <= 1)
            risks.Insert(2, new DossierLine("A result may describe a single patient", "The protocol sets no smallest cell."));
        return risks;
    }
}
