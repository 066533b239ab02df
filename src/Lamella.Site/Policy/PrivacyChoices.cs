namespace Lamella.Site;

/// <summary>The two choices of a data steward that weaken her patients' protection: the agreement, and a higher budget.</summary>
internal static class PrivacyChoices
{
    public const string AgreementKey = "privacy.agreement", BudgetKey = "privacy.budget";

    /// <summary>Gets the remedy for a study that the policy refuses because it records no agreement.</summary>
    public static NextStep RecordAgreement { get; } = new(
        $"Ask the researcher for differential privacy, or reject the study. {Disclosure.WhatAgreementGivesUp} If the consortium has "
            + "signed one, record it",
        "site policy", "FOLDER --agreement TITLE")
    {
        OnPage = "Ask the researcher for differential privacy, reject the study, or record the consortium's agreement.",
    };

    /// <summary>Gets the remedy for something that the budget does not cover.</summary>
    /// <param name="cost">What a patient would have spent with it.</param>
    /// <param name="alternative">A sentence on what else the steward can do.</param>
    public static NextStep RaiseBudget(double cost, double budget, string alternative)
    {
        var needed = RoundUp(cost);
        var advice = $"{alternative} A budget of {needed:0.#} would admit it. With that, whoever holds patients' data could recognise up "
            + $"to {Recognised(needed)} of those who took part, instead of {Recognised(budget)}; guessing finds {Guessed}.";
        return new NextStep($"{advice} To permit that", "site policy", $"FOLDER --budget {needed:0.#}")
        {
            OnPage = $"{advice} A data steward can set the budget.",
        };
    }

    /// <summary>Says what a budget permits.</summary>
    public static string DescribeBudget(double budget)
    {
        var studies = (int)(CostOf(budget) / CostOf(PrivacySpec.UsualEpsilon));
        var admitted = studies == 1 ? "one study" : $"{studies} studies";
        return $"A budget of {budget:0.##} admits {admitted} of epsilon {PrivacySpec.UsualEpsilon} on the same patients. Answers to "
            + $"questions cost extra. When it is spent, whoever holds patients' data recognises at most {Recognised(budget)} of those who "
            + $"took part; guessing finds {Guessed}.";
    }

    /// <summary>Says which budget some usual studies on the same patients need, each with an answer to a question.</summary>
    public static string DescribeNeed(int studies)
    {
        var budget = RoundUp(studies * (CostOf(PrivacySpec.UsualEpsilon) + QuestionCounts.Cost));
        return $"For {studies} studies and their questions, it takes {budget:0.#}, which permits {Recognised(budget)}.";
    }

    private static string Guessed => $"{100 * PrivacyAccountant.FalseAlarms:0} %";

    private static string Recognised(double epsilon) => $"{100 * PrivacyAccountant.GetMembersFound(CostOf(epsilon)):0} %";

    private static double CostOf(double epsilon) => PrivacyAccountant.GetCost(epsilon, PrivacySpec.Delta);

    /// <summary>Gets the epsilon of a cost, rounded up to a tenth.</summary>
    private static double RoundUp(double cost) => Math.Ceiling(10 * PrivacyAccountant.GetEpsilon(cost, PrivacySpec.Delta)) / 10;
}
