namespace Lamella.Evidence;

/// <summary>Lists the limits that follow from the results that a study has, which may be fewer than its protocol plans.</summary>
internal static class MeasuredLimits
{
    public static IEnumerable<string> OfHospitals(ResultIndex results)
    {
        var absent = results.Protocol.Sites.Where(site => site.Role == SiteRole.Train && !results.HasTrained(site)).ToList();
        if (absent.Count > 0)
            yield return $"No round of training included {results.JoinNames(absent.Select(site => site.Id))}.";
        foreach (var sites in results.Model.Failures.GroupBy(failure => failure.Value, failure => failure.Key))
            yield return $"The work of {results.JoinNames(sites)} failed with the error {sites.Key}, and was not resumed.";

        if (!results.Setting.WasTestedElsewhere(results))
            yield return $"{ExplainNoTestElsewhere(results)} How well it works at other hospitals was not measured.";
        if (DescribeHospitalsWithoutResult(results) is { } withoutResult)
            yield return withoutResult;
        if (DescribeHospitalsWithOneClass(results) is { } oneClass)
            yield return oneClass;
    }

    public static IEnumerable<string> OfRuns(ResultIndex results)
    {
        var runs = ListTestedRuns(results).Where(run => run.Strategy == FindStrategy(results)).ToList();
        var planned = results.Basis.CountPlannedRuns(results.Protocol);
        if (runs.Count < planned)
        {
            yield return $"The federated model has results for {runs.Count} of {ReportFormat.Count(planned, "planned run")}. "
                + "The others failed or have not been tested yet.";
        }

        var seeds = runs.DistinctBy(run => results.Basis.GetRepetition(results.Protocol, run)).Count();
        if (seeds == 1)
        {
            yield return results.Model.Source == FigureSource.Totals
                ? "The study was run once (one seed). Other random choices would move the figures, usually by less than their intervals."
                : "The study used one seed. It does not show how much the result depends on chance in training.";
        }

        var degraded = runs.Count(run => run.Status == StatusText.ToCode(RunStatus.CompletedDegraded));
        if (degraded > 0)
            yield return $"In {ReportFormat.Count(degraded, "run")}, a hospital missed rounds of the training or of the analyses.";
    }

    /// <summary>Says which strategy the answer is about; null unless several have results.</summary>
    public static string? OfStrategies(ResultIndex results)
    {
        var count = ListTestedRuns(results).DistinctBy(run => run.Strategy).Count();
        if (results.Main is null || count < 2)
            return null;

        var first = count < results.Protocol.Strategies.Length ? "the first of them" : "the first";
        return $"{count} strategies were compared. The answer above is about {results.Main}, {first} in the protocol, which was fixed "
            + "beforehand.";
    }

    public static bool HasResultElsewhere(ResultIndex results)
    {
        if (results.Figures.Find(ArmId.Federated(FindStrategy(results)), PatientScope.External)?.Value is not null)
            return true;
        // With a split by hospital, the test set has exactly the hospitals that did not train.
        var testSet = results.Figures.Find(ArmId.Federated(FindStrategy(results)), PatientScope.TestSet);
        var testers = results.Protocol.Plan.Groups.ListSites(PatientGroup.TestSet).Except(results.Protocol.MainSites);
        if (testSet?.Hospitals == testers.Count())
            return true;

        ArmKind GetArmWithout(SiteSpec site) => results.HasTrained(site) ? ArmKind.LeftOut : ArmKind.Federated;

        return results.Protocol.Sites.Any(site => HasResult(results, GetArmWithout(site), site));
    }

    private static string ExplainNoTestElsewhere(ResultIndex results)
    {
        if (!results.Protocol.Sites.All(results.HasTrained))
            return "No hospital that only tests has a result.";
        if (ListSitesWithoutResult(results).Count > 0)
            return "All hospitals with results trained the model.";
        return "All hospitals in this study trained the model.";
    }

    private static string? DescribeHospitalsWithoutResult(ResultIndex results)
    {
        var sites = ListSitesWithoutResult(results);
        if (sites.Count == 0)
            return null;

        if (results.Basis.FindOmissionOfHospitals(results.Protocol) is not null)
            return "The study does not show how well the model works at each single hospital. Each sees its own result, which stays there.";

        // Totals include these hospitals, which can be very many, so their number is enough.
        if (results.Model.Source == FigureSource.Totals)
        {
            var lack = sites.Count == 1 ? "has no result of its own" : "have no result of their own";
            return $"The study does not show how well the model works at each single hospital: {sites.Count} of "
                + $"{results.Protocol.Sites.Length} {lack}, because it is withheld to protect a few patients or has not arrived.";
        }

        return "The study does not show how well the model works at single hospitals whose results are withheld, undefined or missing: "
            + $"{results.JoinNames(sites)}.";
    }

    private static string? DescribeHospitalsWithOneClass(ResultIndex results)
    {
        if (results.Model.Source == FigureSource.Totals || results.Protocol.Task is not (BinaryTask or MulticlassTask))
            return null;

        var sites = results.Model.Sites.Where(site => site.Outcomes.Count(outcome => outcome.Train > 0) == 1).ToList();
        if (sites.Count == 0)
            return null;
        return $"All training patients of a hospital have the same outcome: {results.JoinNames(sites.Select(site => site.Site))}. This "
            + "shifts the probabilities that the model gives at the other hospitals. Check their calibration, or give such a hospital "
            + "role: external.";
    }

    private static List<SiteId> ListSitesWithoutResult(ResultIndex results) =>
        [.. results.Protocol.Sites.Where(site => !HasResult(results, ArmKind.Federated, site)).Select(site => site.Id)];

    private static bool HasResult(ResultIndex results, ArmKind kind, SiteSpec site) =>
        results.Figures.Find(new ArmId(kind) { Strategy = FindStrategy(results) }, PatientScope.At(site.Id))?.Value is not null;

    private static string? FindStrategy(ResultIndex results) => results.Main ?? ListTestedRuns(results).FirstOrDefault()?.Strategy;

    private static IEnumerable<RunResult> ListTestedRuns(ResultIndex results) =>
        results.ListFederatedRuns().Where(run => !run.Metrics.IsEmpty);
}
