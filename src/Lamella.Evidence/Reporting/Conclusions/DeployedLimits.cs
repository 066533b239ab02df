namespace Lamella.Evidence;

/// <summary>Lists what a reader must not conclude from a deployed study.</summary>
internal static class DeployedLimits
{
    public static IEnumerable<string> Of(ReportView view)
    {
        var protocol = view.Protocol;
        foreach (var limit in StudyLimits.OfEveryStudy(view))
            yield return limit;
        yield return "Each hospital calculated and signed the results on its own patients. Nobody outside the hospital can check them "
            + "against the patients\u2019 data.";
        if (!protocol.IsEvaluation && Disclosure.Describe(protocol, Disclosure.ForEveryone) is var seen)
            yield return $"{char.ToUpperInvariant(seen[0])}{seen[1..].Replace('\'', '\u2019')}.";
        yield return "Hospitals differ in their patients: a higher value at one hospital does not mean that the model serves it better. "
            + "Only differences within a hospital compare like with like.";
        var pooled = view.Calibrations.Count > 0 || view.Model.Analysed is not null ? ""
            : "This report has no result over all patients together, because their predictions stay at the hospitals.";
        var means = protocol.IsEvaluation ? ""
            : view.OwnModels.All(c => c.Low is null) ? "It gives no intervals for means and differences."
            : "Of the means, only differences have intervals.";
        if ($"{pooled} {means}".Trim() is { Length: > 0 } missing)
            yield return missing;
        if (Capability.Skipped(protocol).Select(c => c.What.Replace('\'', '\u2019')).ToList() is { Count: > 0 } skipped)
            yield return $"The study does not compare the federated model with {string.Join(" or with ", skipped)}.";
        if (MeasuredLimits.OfStrategies(view) is { } strategies)
            yield return strategies + ". Choosing the best strategy after seeing the results would overstate its performance.";
        yield return StudyLimits.Research;
    }
}
