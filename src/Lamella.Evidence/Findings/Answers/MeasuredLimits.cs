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
    }

    public static IEnumerable<string> OfRuns(ResultIndex results)
    {
        var runs = ListTestedRuns(results).Where(run => run.Strategy == results.Main).ToList();
        var planned = results.Protocol.Seeds.Length;
        if (runs.Count < planned)
        {
            yield return $"The federated model has results for {runs.Count} of {ReportFormat.Count(planned, "planned run")}. "
                + "The others failed or have not been tested yet.";
        }

        if (runs.Count == 1)
        {
            yield return "The study was run once (one seed). Other random choices would move the figures, usually by less than their "
                + "intervals.";
        }

        var degraded = runs.Count(run => run.Status == StatusText.ToCode(RunStatus.CompletedDegraded));
        if (degraded > 0)
            yield return $"In {ReportFormat.Count(degraded, "run")}, a hospital missed rounds of the training or of the analyses.";
    }

    /// <summary>Says which strategy the answer is about; null unless several have results.</summary>
    public static string? OfStrategies(ResultIndex results)
    {
        var count = ListTestedRuns(results).DistinctBy(run => run.Strategy).Count();
        if (count < 2)
            return null;

        var first = count < results.Protocol.Strategies.Length ? "the first of them" : "the first";
        return $"{count} strategies were compared. The answer above is about {results.Main}, {first} in the protocol, which was fixed "
            + "beforehand.";
    }

    public static bool HasResultElsewhere(ResultIndex results)
    {
        if (results.FindMain(PatientScope.External)?.Value is not null)
            return true;
        // With a split by hospital, the test set has exactly the hospitals that did not train.
        var testSet = results.FindMain(PatientScope.TestSet);
        var testers = results.Protocol.Plan.Groups.ListSites(PatientGroup.TestSet).Except(results.Protocol.MainSites);
        if (testSet?.Hospitals == testers.Count())
            return true;

        return results.Protocol.Sites.Any(site => !results.HasTrained(site) && HasResult(results, site));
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
        var lack = sites.Count == 1 ? "has no result of its own" : "have no result of their own";
        return $"The study does not show how well the model works at each single hospital: {sites.Count} of "
            + $"{results.Protocol.Sites.Length} {lack}, because it is withheld to protect a few patients or has not arrived.";
    }

    private static List<SiteId> ListSitesWithoutResult(ResultIndex results) =>
        [.. results.Protocol.Sites.Where(site => !HasResult(results, site)).Select(site => site.Id)];

    private static bool HasResult(ResultIndex results, SiteSpec site) => results.FindMain(PatientScope.At(site.Id))?.Value is not null;

    private static IEnumerable<RunResult> ListTestedRuns(ResultIndex results) =>
        results.ListFederatedRuns().Where(run => !run.Metrics.IsEmpty);
}
