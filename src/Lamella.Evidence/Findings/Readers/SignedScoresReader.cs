namespace Lamella.Evidence;

/// <summary>Reads the findings of a deployed study without masked totals, from the figures that each hospital has signed.</summary>
internal sealed class SignedScoresReader(ResultIndex results) : FindingsReader(results)
{
    protected override IEnumerable<string> ListLimits()
    {
        yield return "Each hospital calculated and signed the results on its own patients. Nobody outside the hospital can check them "
            + "against the patients\u2019 data.";
        foreach (var sentence in Results.Setting.DescribeDisclosure(Protocol))
            yield return sentence;

        yield return "Hospitals differ in their patients: a higher value at one hospital does not mean that the model serves it better. "
            + "Only differences within a hospital compare like with like.";

        var missing = string.Join(' ', ListMissingFigures());
        if (missing.Length > 0)
            yield return missing;

        var skipped = Capability.Skipped(Protocol).Select(capability => capability.What.Replace('\'', '\u2019')).ToList();
        if (skipped.Count > 0)
            yield return $"The study does not compare the federated model with {string.Join(" or with ", skipped)}.";
        if (MeasuredLimits.OfStrategies(Results) is { } strategies)
            yield return $"{strategies} {StudyLimits.ChoosingOverstates}";
    }

    protected override IEnumerable<string> DescribeMethods()
    {
        var hasInterval = Protocol.Reporting.Verdict is not null;
        yield return Results.Setting.DescribeMeanOfHospitals(Protocol, Results.MetricName, hasInterval);
        yield return HospitalMeanText.DescribeSignedFigures(Protocol);
    }

    private IEnumerable<string> ListMissingFigures()
    {
        if (Results.Calibrations.Count == 0 && !Results.Model.HasTalliedPatients)
            yield return "This report has no result over all patients together, because their predictions stay at the hospitals.";
        foreach (var sentence in Results.Setting.DescribeMissingIntervals(Results))
            yield return sentence;
    }
}
