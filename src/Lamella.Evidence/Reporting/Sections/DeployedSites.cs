namespace Lamella.Evidence;

/// <summary>Lists the hospitals of a deployed study, their patient counts, and how many models they have tested.</summary>
internal static class DeployedSites
{
    public static XElement Build(ReportView view)
    {
        var caption = view.Protocol.Texts.Findings.CaptionHospitals();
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
            ShowCount(site.TrainPatients, view.Model.HidesSize(site.Site)),
            ShowCount(site.TestPatients, view.Model.HidesSize(site.Site)),
            El("td", style, status.DescribeProgress()),
        ];
    }

    private static object ShowCount(int patients, bool isWithheld) =>
        patients == 0 && !isWithheld ? ReportFormat.Dash : HospitalTable.Show(patients, isWithheld);
}
