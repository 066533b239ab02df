namespace Lamella.Evidence;

/// <summary>Says in words what an epsilon bounds, and on what it depends.</summary>
internal sealed class EpsilonWords(TrainingPlan plan)
{
    private readonly PrivacySpec guarantee = plan.Guarantee!;

    /// <summary>Gets why the results of a simulation must not be published as private.</summary>
    public string Simulated => $"This simulation gives no privacy guarantee. It shows what the noise of epsilon {guarantee.Epsilon:0.##} "
        + "costs, but that noise follows from the public seed, so anyone can draw it again.";

    public string DescribeBounds()
    {
        var recognised = PrivacyAccountant.GetMembersFound(guarantee.GetCost());
        return $"Differential privacy (epsilon {guarantee.Epsilon:0.##}) limits what is learned, but does not prevent it. Whoever holds "
            + $"patients' data recognises at most {100 * recognised:0} % of those who took part; guessing finds "
            + $"{100 * PrivacyAccountant.FalseAlarms:0} %. {Disclosure.DescribeOutcomes(guarantee.GetCost())}";
    }

    /// <inheritdoc cref="RecipeTexts.ListConditions"/>
    public IEnumerable<DossierLine> ListConditions(SiteId site, HospitalSituation situation)
    {
        if (NoiseReliance.Find(plan, site, situation.Confirmed) is not { } reliance)
            yield break;
        yield return new("Whom it relies on", DescribeReliance(reliance));
        if (situation.Attempts == 0)
            yield break;

        var entered = Readable.Counted(situation.Attempts, "attempt");
        yield return new("A further approval", $"This hospital has taken part in up to {entered}. A further approval allows one more, "
            + $"which repeats rounds. In all, the study then has at most {Describe(situation.Attempts + 1)}.");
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

    public string DescribeTraining(ReportModel report) => report.Deployment is null
        ? $"Training imitated differential privacy with epsilon {guarantee.Epsilon}, with public noise and so without a guarantee."
        : $"Training had differential privacy with epsilon {guarantee.Epsilon}.";

    /// <summary>Lists why results have less than the protocol's guarantee.</summary>
    public IEnumerable<string> ListLimits(ReportModel report) =>
        report.Deployment is null ? [Simulated] : DescribeAttempts(report.Attempts);

    /// <summary>Describes the guarantee of a released model.</summary>
    public string DescribeModel(ReportModel report)
    {
        if (report.Deployment is null)
            return $"Differential privacy: none. {Simulated} The model may reveal information about single patients.";

        var promise = $"Differential privacy: epsilon {guarantee.Epsilon:0.##}, delta 0.00001. {plan.Recipe.DescribeGuarantee()}";
        return string.Join(' ', [promise, Disclosure.DescribeCounts(plan.Study), .. DescribeAttempts(report.Attempts)]);
    }

    private string DescribeReliance(NoiseReliance reliance)
    {
        if (reliance.Needed == 1)
            return "This hospital adds all the noise itself, so the guarantee needs no other hospital, confirmed or not.";

        var text = $"The guarantee needs the noise of {reliance.Needed} honest hospitals of the {reliance.Named} in a sum. "
            + $"Confirmed as real: {reliance.Confirmed}, counting this one.";
        if (reliance.Confirmed >= reliance.Needed)
            return text;
        return $"{text} If the coordinator has invented the others, the study has {Describe(reliance.CostFactor)}. "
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
