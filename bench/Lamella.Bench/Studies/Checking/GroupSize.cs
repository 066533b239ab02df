namespace Lamella.Bench;

/// <summary>The size of a group of patients.</summary>
internal sealed record GroupSize(int Hospitals, int Patients)
{
    /// <summary>Counts hospitals and patients. A patient whom several models scored counts once.</summary>
    public static GroupSize Of(IReadOnlyCollection<PredictionRow> rows) =>
        new(rows.DistinctBy(row => row.Site).Count(), rows.DistinctBy(row => row.Key).Count());

    public override string ToString() => $"{ReportFormat.Count(Hospitals, "hospital")}, {ReportFormat.Count(Patients, "patient")}";
}
