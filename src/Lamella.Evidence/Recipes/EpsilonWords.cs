namespace Lamella.Evidence;

/// <summary>Says in words what an epsilon bounds, and on what it depends.</summary>
internal sealed class EpsilonWords(TrainingPlan plan)
{
    private readonly PrivacySpec guarantee = (plan.Guarantee ?? plan.Study.ExternalPrivacy)!;

    /// <summary>Gets why the results of a simulation must not be published as private.</summary>
    public string Simulated => $"This simulation gives no privacy guarantee. It shows what the noise of epsilon {guarantee.Epsilon:0.##} "
        + "costs, but that noise follows from the public seed, so anyone can draw it again.";

    public string DescribeBounds(HospitalSituation situation)
    {
        var cost = situation.Attempts * guarantee.GetCost();
        var epsilon = situation.Attempts == 1
            ? $"{guarantee.Epsilon:0.##}"
            : $"{PrivacyAccountant.GetEpsilon(cost, PrivacySpec.Delta):0.#} over {situation.Attempts} attempts";
        var text = $"Differential privacy (epsilon {epsilon}) limits what is learned, but does not prevent it. Whoever holds patients' "
            + $"data recognises at most {100 * PrivacyAccountant.GetMembersFound(cost):0} % of those who took part; guessing finds "
            + $"{100 * PrivacyAccountant.FalseAlarms:0} %. {Disclosure.DescribeOutcomes(cost)} "
            + "A false alarm names an outcome that she does not have. Further studies of her add to these risks, up to the budget.";
        if (situation.StudiesWithoutNoise.IsEmpty)
            return text;
        return $"{text} These bounds do not cover what this hospital's studies without differential privacy have revealed: "
            + $"{SummaryTexts.List(situation.StudiesWithoutNoise)}.";
    }

    /// <summary>Says on whom the bounds rely; empty if they do not cover the hospital's patients.</summary>
    public IEnumerable<string> SummariseReliance(SiteId site, HospitalSituation situation) =>
        NoiseReliance.Find(plan, site, situation.Confirmed) is { } reliance ? [DescribeReliance(reliance, situation.Attempts)] : [];

    /// <inheritdoc cref="RecipeTexts.ListConditions"/>
    public IEnumerable<DossierLine> ListConditions(SiteId site, HospitalSituation situation)
    {
        if (NoiseReliance.Find(plan, site, situation.Confirmed) is not { } reliance)
            yield break;
        if (situation.Attempts > 1)
        {
            var count = situation.HasEnded ? "This hospital took part in up to" : "With a further approval, the study can take";
            yield return new("Repeated rounds", $"{count} {situation.Attempts} attempts, and repeated rounds spend epsilon again. "
                + $"In all, the study then has at most {Describe(situation.Attempts)}.");
        }

        yield return new("Whom it relies on", DescribeReliance(reliance, situation.Attempts));
    }

    /// <summary>Says what several attempts have spent together; empty for one.</summary>
    public IEnumerable<string> DescribeAttempts(int attempts)
    {
        if (attempts > 1)
        {
            yield return $"The study took {attempts} attempts, and each round that was repeated spent its part of epsilon again. "
                + $"In all, it has at most {Describe(attempts)}.";
        }
    }

    public string DescribeTraining(ReportView view)
    {
        if (view.IsSimulated)
            return $"Training imitated differential privacy with epsilon {guarantee.Epsilon}, with public noise and without a guarantee.";

        var promise = $"Training had differential privacy with epsilon {guarantee.Epsilon}.";
        return string.Join(' ', DescribeAttempts(view.Course.Attempts).Prepend(promise));
    }

    /// <summary>Describes the guarantee of a released model.</summary>
    public string DescribeModel(ReportView view)
    {
        if (view.IsSimulated)
            return $"Differential privacy: none. {Simulated} The model may reveal information about single patients.";

        var promise = $"Differential privacy: epsilon {guarantee.Epsilon:0.##}, delta 0.00001. {plan.Recipe.DescribeGuarantee()}";
        const string Counts = "The numbers of training patients have noise, and are rounded up.";
        return string.Join(' ', [promise, Counts, .. DescribeAttempts(view.Course.Attempts)]);
    }

    private string DescribeReliance(NoiseReliance reliance, int attempts)
    {
        if (reliance.Needed == 1)
            return "This hospital adds all the noise itself, so its protection depends on no other hospital.";

        var text = $"Differential privacy needs the noise of {reliance.Needed} honest hospitals of the {reliance.Named} in a sum. "
            + $"Confirmed as real: {reliance.Confirmed}, counting this one.";
        if (reliance.Confirmed >= reliance.Needed)
            return text;
        return $"{text} If the coordinator has invented the others, the study has {Describe(attempts * reliance.CostFactor)}. "
            + "A roll call confirms them.";
    }

    /// <param name="factor">The multiple of the study's privacy cost.</param>
    private string Describe(double factor)
    {
        var cost = factor * guarantee.GetCost();
        var epsilon = PrivacyAccountant.GetEpsilon(cost, PrivacySpec.Delta);
        return $"epsilon {epsilon:0.#}, at which {100 * PrivacyAccountant.GetMembersFound(cost):0} % of the patients could be recognised";
    }
}
