namespace Lamella.Evidence;

/// <summary>Lists the hospitals of a deployed study, their patient counts, and how many models they have tested.</summary>
internal static class DeployedSites
{
    public static XElement Build(ReportView view)
    {
        var caption = "Hospitals and their patients, as signed by each hospital. Training patients: in the last accepted update. Test "
            + "patients: largest number in any one run. Patients who withdraw consent are left out of later work but still counted.";
        if (view.Protocol.Plan.CoversAll)
            caption = "Hospitals and their patients. Under the privacy guarantee, no hospital says how many it has tested.";
        else if (view.Protocol.Split is CrossValidation { TestSet: true })
            caption += " Hospitals that train count only their cross-validated patients here; the test set is counted as a whole below.";
        else if (view.Protocol.Split is CrossValidation)
            caption += " In a cross-validation every patient trains and is tested.";
        if (view.Protocol.Plan.RoundsCounts)
            caption += " Numbers of training patients have noise, and are rounded up.";

        var rows = view.Basis.ScoringStatuses.Select(status => BuildRow(view, status));
        return Table(caption, ["Hospital", "Role", "Training patients", "Test patients", "Models tested"], rows);
    }

    private static object?[] BuildRow(ReportView view, SiteScoringStatus status)
    {
        var site = view.Model.Sites.First(summary => summary.Site == status.Site);
        var style = status.ReportedModels < status.RequestedModels ? Class("short") : null;
        return
        [
            view.SiteName(site.Site.Value),
            HospitalTable.DescribeRole(view.Protocol, site.Site),
            ShowCount(site.TrainPatients),
            ShowCount(site.TestPatients),
            El("td", style, status.DescribeProgress()),
        ];
    }

    private static string ShowCount(int patients) => patients == 0 ? ReportFormat.Dash : $"{patients:#,0}";
}
