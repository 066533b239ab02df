namespace Lamella.Evidence;

/// <summary>Describes a study whose guarantee covers all that leaves, and what the guarantee still leaves out.</summary>
internal static class CoveredTexts
{
    public const string Results = "The report comes only from sums with the noise of the guarantee, which bounds what it tells about any "
        + "patient. No hospital signs figures of its own.";

    public const string UnderOwnName = "Under each hospital's name: its number of training patients with noise, its decisions and failed "
        + "checks, and the names and roles of those who approve. The ledger keeps these without time limit.";

    public const string Outside = "The guarantee does not cover a hospital's decisions and failed checks, tissue counts that a steward "
        + "signs, other studies, or the dictionary's codes, typical values and spreads if they were drafted from these patients. Answers "
        + "to questions, and rounds that a new attempt repeats, cost extra and are booked in the budget.";

    public static List<DossierLine> ListRisks(DossierSubject subject) =>
    [
        new("Noise limits what is learned, but does not prevent it", Disclosure.DescribeGuarantee(subject.Protocol)),
        new("The guarantee relies on other hospitals' noise", "The hospitals that train share the noise of their sums, and so do those of "
            + "a test set or an external validation. If more than half of such a group are invented or cooperate with the coordinator, "
            + "less noise remains than the guarantee needs. In a group of one or two, each hospital adds all of it."),
        new("Some things are outside the guarantee", $"{Outside} The guarantee is weaker for a patient whom two hospitals have, and "
            + "where one record decides whether another takes part, as with a limit in a hospital's map."),
        new("A new attempt spends more", "When a hospital drops out or a patient withdraws, rounds can be repeated. The study can then "
            + $"exceed its epsilon, but not the hospital's budget. One approval covers {subject.Protocol.Plan.Sum.Attempts} attempts."),
        new("A hospital can spoil the results unnoticed", "Masks and noise also hide a manipulated sum."),
        new("The program could hide data in its sums", "The hospital can protect itself by building the program from source."),
        new("Network traffic reveals activity", "Someone who observes the network sees when a hospital works, and for how long."),
    ];
}
