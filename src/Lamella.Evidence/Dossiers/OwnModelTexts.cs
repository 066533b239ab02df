namespace Lamella.Evidence;

/// <summary>Tells a steward what it means that hospitals test each other's own models.</summary>
internal static class OwnModelTexts
{
    /// <summary>What a steward weighs before she lets the hospital's own model leave.</summary>
    public const string Choice = "It describes this hospital's patients alone, so a hospital that holds their data can recognise them. "
        + "The coordinator cannot read it. The study runs either way.";

    /// <summary>The sentence on her first page.</summary>
    public const string Offer = "If you choose, the other hospitals get this hospital's own model, which can reveal its patients.";

    public static IEnumerable<DossierLine> ListRisks(DossierSubject subject)
    {
        if (!OwnModelRules.Applies(subject.Protocol))
            yield break;

        if (subject.Hospital is null or { OffersOwnModel: true })
        {
            yield return new("An own model describes one hospital's patients", "It leaves only if the steward chooses that, and only from "
                + $"a hospital with {OwnModelRules.MinPatients} training patients. It is encrypted for the study's hospitals, whose "
                + "program deletes it after the test. An administrator there could keep it, and with a patient's data tell that she "
                + "trained it, and her outcome. No trial attack measures this.");
        }

        yield return new("Other hospitals' own models are tested here", $"For up to {OwnModelRules.MaxModels} of them and their ensemble, "
            + "the accuracy leaves under this hospital's name. It has noise if the hospital only tests. A model that was built to single "
            + "out a patient can reveal her outcome.");
    }
}
