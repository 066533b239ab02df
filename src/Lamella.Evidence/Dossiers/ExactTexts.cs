namespace Lamella.Evidence;

/// <summary>Tells hospitals what exact totals contain, and what they can reveal.</summary>
internal static class ExactTexts
{
    public const string Risk = "Whoever knows all other patients in a total can read a patient's outcome from it. With exact totals, her "
        + "predictors can be enough.";

    public static IEnumerable<DossierProtection> ListProtections(int cell, string state)
    {
        yield return new("Limits on exact totals", state,
            "These have no noise: counts of one variable, such as exclusions, codes, missing values and events; and counts by range of "
            + $"score, time and value, without outcomes. The primary model alone also gets outcomes in ranges of at least {cell:N0} "
            + "patients "
            + "of any outcome, and the events of subgroups where no subtraction leaves fewer patients. The first histogram of scores, the "
            + "other models' tables of outcomes and the sums of regressions keep their noise. The few sums behind a headline or a mean "
            + "keep very little. The report hides small counts, but the ledger and totals.csv contain them.");
        yield return new("Register of exact totals", state,
            "The site compares its patients and their values with those of each earlier exact total. Unless they are the same, or differ "
            + $"by at least {cell:N0} patients, the totals are withheld. Hospitals that join or leave count too, and so do the "
            + "attempts of one study. A study has one exact table of outcomes.");
    }

    public static IEnumerable<DossierLine> ListRisks()
    {
        yield return new("Exact totals can reveal a patient's outcome",
            "Whoever holds a patient's predictors can find her range of scores. If all patients in it have the same outcome, hers is "
            + "certain, as with any published ROC curve. Patients in studies on tables lose protection by this; on "
            + "slides, the training sums already reveal more. In a group of two hospitals, each can subtract its own counts and read the "
            + "other's, however small they are. With one, all members read them.");
        yield return new("What an attack on all totals read",
            "It was tried on made-up groups of 60 patients, with three models. Knowing every "
            + "patient's scores and predictors, it isolated nobody by subtraction, but solved the sums together for nearly all outcomes.");
        yield return new("A count without outcomes can be 1",
            "The ledger can show that one patient has a score, a value or the end of her follow-up in some range. If a single patient "
            + "differs from all others in a number, its mean gives her value. Neither says who she is.");
        yield return new("Several studies reveal more than one",
            "Of the patients by whom two studies differ, one may be alone in a subgroup, or alone in having a value. "
            + "The register compares two studies at a time, so three or more can still be combined to isolate a patient. Another model on "
            + "the same patients has other ranges, and two ranges can differ by one patient. "
            + "Ask why a further study on the same patients is needed.");
    }
}
