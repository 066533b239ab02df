namespace Lamella.Protocols;

/// <summary>Replaces the exact sums that would scale the inputs of a study with differential privacy: no epsilon covers them.</summary>
internal static class PrivateInputs
{
    /// <summary>Gets the study in which numbers have the dictionary's scale if possible, and regressions estimate all others.</summary>
    public static StudyProtocol Apply(StudyProtocol asked)
    {
        if (asked.Privacy is not { } privacy)
            return asked;
        var study = asked.NeedsSums ? WithoutSums(asked) : asked;
        var regressions = asked.Plan.Regressions.Select(method => method.Model).ToList();
        var scalesBags = privacy.ScaleBags ?? regressions.Exists(SumsBags);
        var scalesNumbers = privacy.ScaleNumbers ?? regressions.Exists(SumsUndeclaredNumbers);

        // A key that is off is not written, so that sites which do not know it can read the study.
        return study with { Privacy = privacy with { ScaleBags = scalesBags ? true : null, ScaleNumbers = scalesNumbers ? true : null } };
    }

    /// <summary>Warns of each way in which <see cref="Apply"/> can cost accuracy.</summary>
    public static IEnumerable<string> ListWarnings(StudyProtocol asked)
    {
        if (asked.Privacy is null || !asked.NeedsSums)
            yield break;
        const string Start = "Warning: with privacy, no exact sums scale";
        var estimate = $"Regressions estimate the scale with noise, in {PrivacySpec.ScaleSteps} of their {PrivacySpec.Steps} steps.";
        var privacy = Apply(asked).Privacy!;
        if (SumsBags(asked) && privacy.ScaleBags is true)
            yield return $"{Start} the bags. {estimate} Features of similar size can do better with --set privacy.scaleBags=false";
        if (SumsUndeclaredNumbers(asked))
        {
            var instead = privacy.ScaleNumbers is true ? estimate : "They stay unscaled.";
            yield return $"{Start} the clinical numbers. {instead} A missing number counts as 0. For a better model, give "
                + $"{string.Join(", ", ListUndeclared(asked))} 'typical' and 'spread' in the dictionary, from general knowledge.";
        }

        foreach (var network in asked.Plan.Methods.Where(m => !m.IsRegression && (SumsBags(m.Model) || SumsUndeclaredNumbers(m.Model))))
            yield return $"{Start} the inputs of '{network.Name}', which can leave it at chance. Only lbfgs estimates a scale instead.";
        if (asked.EachModel().Any(model => model.Inputs.Bags is { HasShares: true }))
            yield return "Warning: with privacy, the pool has no 'share', which needs the exact mean of the training patients.";
    }

    /// <summary>Gets the study with the dictionary's scale for its numbers if all declare one, and with no other scale.</summary>
    public static StudyProtocol WithoutSums(StudyProtocol asked)
    {
        var inputs = asked.Inputs;
        if (inputs.Standardise == Standardisation.Federated)
            inputs = inputs with { Standardise = SumsUndeclaredNumbers(asked) ? Standardisation.None : Standardisation.Declared };
        if (inputs.Bags is { UsesSums: true } bags)
            inputs = inputs with { Bags = bags with { Standardise = null, Pool = bags.SummedPool } };
        var models = asked.Models?.Select(model => model with { Pool = model.Pool?.Remove(TileStatistic.Share) });
        return asked with { Inputs = inputs, Models = models?.ToImmutableArray() };
    }

    private static bool SumsBags(StudyProtocol model) => model.Inputs.Bags is { UsesSums: true };

    private static bool SumsUndeclaredNumbers(StudyProtocol model) =>
        model.Inputs.Standardise == Standardisation.Federated && ListUndeclared(model).Any();

    private static IEnumerable<string> ListUndeclared(StudyProtocol model) => model.Dictionary
        .Where(variable => variable.Typical is null || variable.Spread is null)
        .Select(variable => variable.Name).Intersect(CovariateLayout.Numbers(model));
}
