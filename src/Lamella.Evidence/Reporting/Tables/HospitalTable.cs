namespace Lamella.Evidence;

/// <summary>Shows the patients of each hospital: all counts of a simulation, or those that real hospitals have signed.</summary>
internal static class HospitalTable
{
    public static XElement Build(ReportView view)
    {
        var sites = view.Protocol.Sites.OrderBy(site => site.Id).ToList();
        var columns = view.Findings.ByHospital.Columns.GroupBy(column => column.Head).ToList();
        var statuses = view.Course.Deployment?.ScoringStatuses;
        var rows = new List<object?[]>();
        foreach (var (i, site) in sites.Index())
        {
            var isAbsent = view.Course.AbsentHospitals.Contains(site.Id);
            var role = isAbsent ? "took no part" : site.Role == SiteRole.External ? "tests only" : "trains";
            var counts = columns.Select(pair => BuildCell([.. pair.Select(column => Show(column.Counts[i], view.IsSimulated))]));
            object?[] row = [view.SiteName(site.Id.Value), role, .. counts];
            rows.Add(statuses is null ? row : [.. row, isAbsent ? ReportFormat.Dash : BuildProgress(statuses.Value[i])]);
        }

        string[] heads = ["Hospital", "Role", .. columns.Select(pair => pair.Key)];
        if (!view.IsSimulated)
            return Table(CaptionSigned(view.Protocol), [.. heads, "Models tested"], rows);
        if (sites.Count > 1)
            rows.Add(["Total", "", .. columns.Select(ShowTotal)]);
        return Table(CaptionSimulated(view.Protocol), heads, rows);
    }

    /// <summary>A real hospital that has not signed a count has 0.</summary>
    private static object Show(int? count, bool isSimulated) => count switch
    {
        null => El("span", Class("withheld"), "withheld"),
        0 when !isSimulated => ReportFormat.Dash,
        _ => $"{count:#,0}",
    };

    private static object BuildCell(object[] counts) => counts is [var training, var test] ? El("td", training, " / ", test) : counts[0];

    private static string ShowTotal(IEnumerable<HospitalColumn> pair) => pair.First() switch
    {
        { Total: not null } => string.Join(" / ", pair.Select(column => $"{column.Total:#,0}")),
        { Counted: CountedPatients.Whole } => "withheld",
        _ => "",
    };

    private static XElement BuildProgress(SiteScoringStatus status)
    {
        var isShort = status.ReportedModels < status.RequestedModels;
        var withheld = status.Withheld.Length == 0 ? "" : $", withheld: {status.Withheld}";
        var progress = status switch
        {
            { RequestedModels: 0 } => "no model to test yet",
            { ReportedModels: 0 } => "not tested yet",
            _ when isShort => $"{status.ReportedModels} of {status.RequestedModels} so far{withheld}",
            _ => $"all {status.RequestedModels}{withheld}",
        };
        return El("td", isShort ? Class("short") : null, progress);
    }

    private static string CaptionSimulated(StudyProtocol protocol)
    {
        var caption = "Hospitals and their patients.";
        if (protocol.Split is CrossValidation { TestSet: not true })
            caption += " In a cross-validation every patient of a training hospital trains and is tested.";
        if (protocol is { Split: not CrossValidation and { IsSameForAllSeeds: false }, Seeds.Length: > 1 })
            caption += $" Splits differ by seed; counts are those of seed {protocol.Seeds[0]}.";
        if (protocol.Sites.Any(site => protocol.Plan.HasGuarantee(site.Id)))
            caption += " These counts are exact. Outside a simulation, a hospital with differential privacy does not give them.";
        if (protocol.Reporting.MinimumCell > 1)
            caption += $" Withheld: a group has fewer than {protocol.Reporting.MinimumCell} patients, or would give such a group away.";
        return caption;
    }

    private static string CaptionSigned(StudyProtocol protocol)
    {
        const string Signed = "Hospitals and their patients, as signed by each hospital. Training patients: in the last accepted update. "
            + "Test patients: largest number in any one run. Patients who withdraw consent are left out of later work but still counted.";
        var caption = protocol.Split switch
        {
            _ when protocol.IsPrivate =>
                "Hospitals and their patients. Under differential privacy, no hospital signs how many it has tested.",
            CrossValidation { TestSet: true } =>
                $"{Signed} Hospitals that train count only their cross-validated patients here; the test set is counted as a whole below.",
            CrossValidation => $"{Signed} In a cross-validation every patient trains and is tested.",
            _ => Signed,
        };
        return protocol.Plan.RoundsCounts ? $"{caption} Numbers of training patients have noise, and are rounded up." : caption;
    }
}
