namespace Lamella.Evidence;

/// <summary>Describes the remaining risks that no recipe changes (docs/explanations/threat-model.md).</summary>
internal static class RiskTexts
{
    public static IEnumerable<DossierLine> OfEveryStudy(StudyProtocol protocol)
    {
        if (UpdateWords.Describe(protocol) is { } update)
            yield return new("The study follows an earlier one", update);
        yield return new("Names of staff are shared",
            "The ledger permanently records the names and roles of those who approve, reject or revoke.");
        yield return new("A study can ask too much", "The coordinator proposes protocols and admits sites, and may run some sites "
            + "itself. The hospital sees the purpose, the protocol and the sites' names, but cannot verify who runs a site.");
    }

    public static IEnumerable<DossierLine> OfTissue(StudyProtocol protocol)
    {
        if (protocol.Reporting.TileCategories is null)
            yield break;
        yield return new("Counts of tissue are shared", "If pathologists at the hospital name the tissue of tiles, counts leave once a "
            + "data steward has signed them. Counts of fewer patients than the smallest cell are rounded. Together with those of a second "
            + "study, counts could tell one patient's tissue, so each patient is counted for one study only. All stay in every copy of "
            + "the ledger.");
    }
}
