namespace Lamella.Evidence;

/// <summary>Lists the hospitals of a deployed study, their patient counts, and how many models they have tested.</summary>
internal static class DeployedSites
{
    public static XElement Build(ReportView view) => Table(
        "Hospitals and their patients, as signed by each hospital. Training patients: in the last accepted update. Test patients: "
            + "largest number in any one run. Patients who withdraw consent are left out of later work but still counted."
            + (view.Protocol.Split is CrossValidation ? " In a cross-validation every patient trains and is tested." : "")
            + (!view.Protocol.Plan.RoundsCounts ? "" : " Numbers of training patients have noise, and are rounded up."),
        ["Hospital", "Role", "Training patients", "Test patients", "Models tested"],
        view.Basis.ScoringStatuses.Select(signed =>
        {
            var site = view.Model.Sites.First(s => s.Site == signed.Site);
            return (object?[])[
                view.SiteName(signed.Site.Value),
                view.Protocol.Sites.First(p => p.Id == signed.Site).Role == SiteRole.External ? "tests only" : "trains",
                Count(site.TrainPatients),
                Count(site.TestPatients),
                Scored(signed)];
        }));

    /// <summary>Describes how many models a hospital has tested.</summary>
    public static string DescribeProgress(SiteScoringStatus signed) =>
        signed.RequestedModels == 0 ? "no model to test yet"
        : signed.ReportedModels == 0 ? "not tested yet"
        : (signed.ReportedModels < signed.RequestedModels ? $"{signed.ReportedModels} of {signed.RequestedModels} so far"
            : $"all {signed.RequestedModels}") + (signed.Withheld.Length > 0 ? $", withheld: {signed.Withheld}" : "");

    private static XElement Scored(SiteScoringStatus signed) =>
        El("td", signed.ReportedModels < signed.RequestedModels ? Class("short") : null, DescribeProgress(signed));

    private static string Count(int patients) => patients == 0 ? "\u2013" : patients.ToString("#,0");
}
