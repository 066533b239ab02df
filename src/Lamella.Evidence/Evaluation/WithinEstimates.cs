namespace Lamella.Evidence;

/// <summary>Reads the figures that compare only patients of the same hospital, from the sums of the hospitals' parts.</summary>
/// <param name="classSizes">The patients with and without each class that is large enough for a figure.</param>
internal sealed class WithinEstimates(GroupEstimates group, (double With, double Without)[] classSizes)
{
    private readonly StratifiedMetrics metrics = group.Plan.Stratified;

    /// <summary>Adds them to the group's estimates.</summary>
    public GroupEstimates Read()
    {
        var within = ReadWithin();
        var estimates = group with { OverOwn = group.IsHeldOut ? null : ReadPart(metrics.OverOwn, within) };

        // The verdict on the difference from the clinical model needs the figure within hospitals, which has the same pairs.
        if (within is null)
            return estimates;

        // A hospital whose patients share one outcome has the weight 0. It is counted all the same, since its absence would say so.
        var overClinical = ReadPart(metrics.OverClinical, within);
        if (overClinical?.Hospitals == within.Hospitals)
            overClinical = new PartEstimate(overClinical.Figure, group.Hospitals, group.Patients);
        return estimates with { Within = new PartEstimate(within.Figure, group.Hospitals, group.Patients), OverClinical = overClinical };
    }

    private PartEstimate? ReadWithin()
    {
        if (ReadPart(metrics.Within, within: null) is not { } within)
            return null;

        var figure = within.Figure;
        if (group.Tally.ClinicalWithin.TryGetValue(group.Group, out var clinical))
        {
            var gain = metrics.OverClinical?.Read(group.Totals, group.VarianceFactor)?.Value ?? 0;
            figure = figure with { Value = Math.Min(1, clinical + gain) };
        }

        // An AUC or a C-index gets the score interval, with the classes' sizes over all hospitals.
        if (group.Model.Task is not RegressionTask)
            figure = group.AssumeShares(figure with { Value = Math.Max(0, figure.Value), ClassSizes = classSizes })!;
        return within with { Figure = figure };
    }

    private PartEstimate? ReadPart(WithinFigure? declared, PartEstimate? within)
    {
        if (declared?.ReadPart(group.Totals, group.VarianceFactor) is not { } part)
            return null;

        // Few pairs within hospitals make an AUC or a C-index noisy, however many patients there are in all.
        if (group.Model.Task is not RegressionTask && Math.Sqrt(part.Figure.NoiseVariance) > group.Totals.MaxFigureNoise)
            return null;

        // The same hospitals get the same number in every figure, although each may have counted them with its own noise.
        if (part.Hospitals == group.Hospitals)
            return part with { Patients = group.Patients };
        return part with { Patients = part.Hospitals == within?.Hospitals ? within.Patients : Math.Min(group.Patients, part.Patients) };
    }
}
