namespace Lamella.Federation;

/// <summary>The figures of 0.3.0. Only the counts in the bins decide whether one is withheld.</summary>
internal class FirstFigures(StudyProtocol model, StudyTally tally, PatientGroup group) : TalliedFigures(model, tally, group)
{
    protected override Estimate? ReadOverall() =>
        WithVarianceFactor(Plan.Overall.Read(Totals, reference: Totals, Model.Reporting.MinimumCell));

    protected override void ReadComparisons()
    {
        base.ReadComparisons();
        OverClinical = ReadPart(Plan.Stratified.OverClinical);
        External = ReadExternal();
    }

    protected override bool HasRareOutcome() => false;

    protected override bool IsTooNoisy(Estimate figure) => false;

    private PartEstimate? ReadExternal()
    {
        // External patients are compared with those of the training hospitals. If these give no figure, they are no reference either.
        if (Tally.External.IsEmpty || Overall is null)
            return null;

        var figure = Plan.Overall.Read(TallyTotals.Add(Tally.External), reference: Totals, Model.Reporting.MinimumCell);
        return figure is null ? null : new PartEstimate(figure, Tally.External.Length, ExternalPatients);
    }
}
