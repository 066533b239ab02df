namespace Lamella.Evidence;

/// <summary>Shows the first table of a study from sums with noise over all hospitals.</summary>
internal static class SummedPatientTable
{
    public static readonly string[] Heads = ["", "All hospitals"];

    public static IEnumerable<string[]> Rows(ReportModel model) => model.SummedPatients.Select(row => row switch
    {
        { Mean: { } mean } => [$"{row.Label}, mean (SD)", $"{mean} ({row.Deviation})"],
        { Percent: null } => [row.Label, "withheld"],
        { Percent: 0 } => [row.Label, "under 1 %"],
        _ => new[] { row.Label, $"{row.Percent} %" },
    });

    public static string Caption(StudyProtocol protocol)
    {
        var patients = protocol is { Split.IsSameForAllSeeds: true, Analyses: null } ? "Training patients" : "Patients";
        var sums = protocol.Plan.Sum.IsMasked ? "one masked sum" : "the sums that each sent without masks";
        var weights = protocol.Analyses is null ? "each patient has a secret weight, and " : "";
        return $"{patients} of the training hospitals, from {sums}. The figures are approximate: {weights}each sum carries noise. "
            + $"Withheld: a group has fewer than {Math.Max(1, protocol.Reporting.MinimumCell)} patients, or the others would reveal one. "
            + "patients.csv has the same table.";
    }
}
