namespace Lamella.Evidence;

/// <summary>Lists the limits that follow from the hospitals that have results, which may be fewer than the protocol plans.</summary>
internal static class HospitalLimits
{
    public static IEnumerable<string> List(ReportView view)
    {
        if (view.IsOneCohort)
        {
            yield return DescribeOneSource(view);
            yield break;
        }

        if (!view.Course.AbsentHospitals.IsEmpty)
            yield return $"The protocol also names {view.JoinNames(view.Course.AbsentHospitals)}, which took no part.";

        var absent = view.Hospitals.Where(site => site.Role == SiteRole.Train && !view.HasTrained(site)).ToList();
        if (absent.Count > 0)
            yield return $"No round of training included {view.JoinNames(absent.Select(site => site.Id))}.";
        foreach (var sites in view.Course.Failures.GroupBy(failure => failure.Code, failure => failure.Site))
            yield return $"The work of {view.JoinNames(sites)} failed with the error {sites.Key}, and was not resumed.";
        if (!WasTestedElsewhere(view))
        {
            yield return view.Figures.LeftOut is null
                ? $"{ExplainNoTestElsewhere(view)} How well it works at other hospitals was not measured."
                : "All hospitals trained the released model. Only models of the same kind were tested at hospitals that they lacked.";
        }

        if (DescribeHospitalsWithoutResult(view) is { } withoutResult)
            yield return withoutResult;
        if (view.Protocol.Stain is null || view.Protocol.Sites.Length == 1 || view.IsLocal)
            yield break;

        yield return view.IsSimulated
            ? "No two hospitals had identical slides. Only a simulation can check that: real hospitals cannot compare their slides."
            : "Hospitals cannot compare their slides with each other. A patient whom two of them have counts twice, which can make the "
                + "results too good.";
    }

    public static bool WasTestedElsewhere(ReportView view)
    {
        ReportedFigure? FindAny(FigureKind group) => view.Findings.Figures.Find(group) ?? view.FindWithin(group);

        if (view.Setting.IsTest || FindAny(FigureKind.External) is not null)
            return true;
        // With a split by hospital, the test set has exactly the hospitals that did not train.
        var testSet = FindAny(FigureKind.TestSet);
        var testers = view.Protocol.Plan.Groups.ListSites(PatientGroup.TestSet).Except(view.Protocol.MainSites);
        if (testSet?.Hospitals == testers.Count())
            return true;

        return view.Protocol.Sites.Any(site => !view.HasTrained(site) && HasResult(view, site));
    }

    private static string DescribeOneSource(ReportView view)
    {
        if (view.Setting.IsTest)
            return "The results hold for this cohort. The model may work differently elsewhere.";
        return WasTestedElsewhere(view)
            ? "The training patients were analysed as one cohort. The external cohort shows how the model works there, and not everywhere."
            : "All patients were analysed as one cohort. How well the model works elsewhere was not measured.";
    }

    private static string ExplainNoTestElsewhere(ReportView view)
    {
        if (!view.Hospitals.All(view.HasTrained))
            return "No hospital that only tests has a result.";
        if (ListSitesWithoutResult(view).Count > 0)
            return "All hospitals with results trained the model.";
        return "All hospitals in this study trained the model.";
    }

    private static string? DescribeHospitalsWithoutResult(ReportView view)
    {
        var sites = ListSitesWithoutResult(view);
        if (sites.Count == 0)
            return null;

        if (view.OmitsHospitals)
            return "The study does not show how well the model works at each single hospital. Each sees its own result, which stays there.";

        // Totals include these hospitals, which can be very many, so their number is enough.
        var lack = sites.Count == 1 ? "has no result of its own" : "have no result of their own";
        var withheld = view.IsLocal ? "it would describe a few patients" : "it is withheld to protect a few patients or has not arrived";
        var reason = view.IsExact ? "the patients are too few" : withheld;
        return $"The study does not show how well the model works at each single hospital: {sites.Count} of "
            + $"{view.Hospitals.Length} {lack}, because {reason}.";
    }

    private static List<SiteId> ListSitesWithoutResult(ReportView view) =>
        [.. view.Hospitals.Where(site => !HasResult(view, site)).Select(site => site.Id)];

    private static bool HasResult(ReportView view, SiteSpec site) => view.FindMain(PatientScope.At(site.Id))?.Value is not null;
}
