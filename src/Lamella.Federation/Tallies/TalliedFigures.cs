namespace Lamella.Federation;

/// <summary>The figures that follow from a model's totals. One is null if too few patients stand behind it.</summary>
internal sealed class TalliedFigures
{
    public TalliedFigures(StudyProtocol model, StudyTally tally)
    {
        (Plan, Tally) = (model.Plan.Methods[0].Tally!, tally);
        Totals = tally is { Summed: 0, Hospitals.IsEmpty: false } ? TallyTotals.Add(tally.Hospitals)
            : new TallyTotals(tally.Totals, Math.Sqrt(tally.Summed) * Plan.GetShare(tally.Summed));
        ExternalTotals = tally.External.IsEmpty ? null : TallyTotals.Add(tally.External);
        (Overlap, IsCountExact) = model.Split is CrossValidation ? (2, true) : (1, false);
        if (tally.Hospitals.IsEmpty)
            return;
        Patients = (int)(IsCountExact || tally.Summed == 0 ? tally.Hospitals.Sum(h => h.Patients)
            : Math.Round(ScoreBins.CountPatients(Totals)));
        if (tally.Summed == 0)
            return;
        Overall = Plan.Overall.Read(Totals, Totals, model.Reporting.MinimumCell) is { } overall ? overall with { Overlap = Overlap } : null;
        if (model.Plan.CoversTests)
            return;
        Within = Read(Plan.Within);
        (OverOwn, OverClinical) = (Read(Plan.OverOwn), Read(Plan.OverClinical));
        if (Within is { Figure: var within } && Overall is { Sizes.Length: > 0 })
            Within = Within with { Figure = within with { Value = Math.Max(0, within.Value), Sizes = Overall.Sizes } };
        if (ExternalTotals is not null && Plan.Overall.Read(ExternalTotals, Totals, model.Reporting.MinimumCell) is { } figure)
            External = new PartEstimate(figure, tally.External.Length, (int)tally.External.Sum(h => h.Patients));

        PartEstimate? Read(WithinFigure? declared) => declared?.ReadPart(Totals, Overlap) is { } part
            ? part with { Patients = CountPatients(part) } : null;
    }

    public TallyPlan Plan { get; }

    public StudyTally Tally { get; }

    public TallyTotals Totals { get; }

    /// <summary>Gets the sum of the totals of the hospitals that only test; null without any.</summary>
    public TallyTotals? ExternalTotals { get; }

    /// <summary>Gets the factor on every variance over patients; see <see cref="Estimate.Overlap"/>.</summary>
    public double Overlap { get; }

    /// <summary>Gets the tested patients of the training hospitals.</summary>
    public int Patients { get; }

    /// <summary>Gets whether hospitals have signed that number; otherwise it has noise.</summary>
    public bool IsCountExact { get; }

    public Estimate? Overall { get; }

    public PartEstimate? Within { get; }

    public PartEstimate? OverOwn { get; }

    public PartEstimate? OverClinical { get; }

    /// <summary>Gets the figure over all patients of the hospitals that only test.</summary>
    public PartEstimate? External { get; }

    /// <summary>The same hospitals get the same number in every figure, although each has counted them with its own noise.</summary>
    private int CountPatients(PartEstimate part) => part.Hospitals == Tally.Hospitals.Length ? Patients
        : part.Hospitals == Within?.Hospitals ? Within.Patients : Math.Min(Patients, part.Patients);
}
