namespace Lamella.Federation;

/// <summary>The figures under the guarantee: a noisy number of patients, and the accuracy with and without the slides.</summary>
internal sealed class PrivateFigures(StudyProtocol model, StudyTally tally, PatientGroup group, PrivateTally report)
    : TalliedFigures(model, tally, group)
{
    public override bool IsCountExact => false;

    public override bool HasCharacteristics => false;

    protected override TallyTotals ReadTotals() => PrivateTally.Select(ReadAllGroups(), Group);

    protected override void ReadEstimates()
    {
        Patients = (int)Math.Round(PrivateTally.ReadOutcomes(Totals).Sum());
        Hospitals = Tally.Hospitals.Length;
        Overall = WithVarianceFactor(report.ReadModel(Totals, Group));
        Clinical = WithVarianceFactor(report.ReadClinical(Totals, Group));
        HasOutliers = report.HasOutliers(Totals, Group);
    }
}
