namespace Lamella.Federation;

/// <summary>The figures under the guarantee: a noisy number of patients, the accuracy, and the details of a held-out group.</summary>
internal sealed class PrivateFigures(StudyProtocol model, StudyTally tally, PatientGroup group, PrivateTally report)
    : TalliedFigures(model, tally, group)
{
    public override bool IsCountExact => false;

    public override bool HasCharacteristics => false;

    /// <summary>Gets how its details were tallied; null if it has none.</summary>
    public HeldOutDetails? Details => IsHeldOut && !Tally.Hospitals.IsEmpty ? report.Details : null;

    /// <summary>Gets its events, or its patients of the rarest class, with noise.</summary>
    public double Rarest => report.CountRarest(PrivateTally.ReadOutcomes(Totals));

    /// <summary>Gets the score at which the group of high risk begins; null if the study has no risk groups.</summary>
    public double? RiskCut => report.Details?.Survival is null || Tally.Hospitals.IsEmpty
        ? null
        : PrivateSurvival.ReadCut(PrivateTally.Select(ReadAllGroups(), PatientGroup.Development));

    /// <inheritdoc cref="PrivateTally.GetNoise(string, TallyTotals, PatientGroup)"/>
    public double GetNoise(string name) => report.GetNoise(name, Totals, Group);

    public override bool HasEnoughForCurves() => Patients >= HeldOutDetails.MinPatients && Rarest >= HeldOutDetails.MinEvents;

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
