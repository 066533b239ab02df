namespace Lamella.Federation;

/// <summary>The figures that follow from a model's totals. One is null if too few patients stand behind it.</summary>
internal class TalliedFigures(StudyProtocol model, StudyTally tally, PatientGroup group)
{
    public TallyPlan Plan => model.Plan.Methods[0].Tally!;

    public PatientGroup Group => group;

    public bool IsHeldOut => Group != PatientGroup.Development;

    /// <summary>Gets whether the group consists of the protocol's <see cref="StudyProtocol.AddedCohorts"/>.</summary>
    public bool IsOfAddedCohorts => Group == PatientGroup.External && !model.AddedCohorts.IsEmpty;

    /// <summary>Gets whether the group is too small for any other totals.</summary>
    public virtual bool HasOnlySize => IsHeldOut && IsCountExact && Patients < Federation.Tally.MinGroup;

    public StudyTally Tally { get; } = tally;

    public TallyTotals Totals => field ??= ReadTotals();

    /// <inheritdoc cref="Estimate.VarianceFactor"/>
    public double VarianceFactor => GetVarianceFactor(model, Group);

    /// <summary>Gets why the totals are not exact; null if they are, or if the protocol permits no exact ones.</summary>
    public virtual ExactObjection? Objection => Plan.Exact is null ? null : ExactVote.FindObjection(Totals);

    /// <summary>Gets the tested patients.</summary>
    public int Patients { get; protected set; }

    public int Hospitals { get; protected set; }

    /// <summary>Gets the further patients of a held-out group whom too few hospitals would hide.</summary>
    public virtual int UnhiddenPatients => IsHeldOut && IsCountExact ? HeldOutTallies.CountAll(Totals) - Patients : 0;

    /// <summary>Gets whether their number has no noise. In a cross-validation, the hospitals have signed it.</summary>
    public virtual bool IsCountExact => IsHeldOut || model.Split is CrossValidation;

    /// <summary>Gets whether the flow of patients, their outcomes and their table have no noise.</summary>
    public bool HasExactCounts => Totals.PlainCountNoise == 0;

    /// <summary>Gets the patients of each class, or without and with the event. They add up; null where that is unknown.</summary>
    public int[]? Outcomes => IsCountExact && model.Task is not RegressionTask ? Plan.Cohort.CountOutcomes(Totals, Patients) : null;

    public Estimate? Overall { get; protected set; }

    /// <summary>
    /// Gets the figure of a <see cref="PrivateTraining"/> on the clinical data alone. Other studies have a run for that.
    /// </summary>
    public Estimate? Clinical { get; protected set; }

    /// <summary>Gets whether a private R² has a wider interval because of outliers.</summary>
    public bool HasOutliers { get; protected set; }

    public PartEstimate? Within { get; protected set; }

    public PartEstimate? OverOwn { get; protected set; }

    public PartEstimate? OverClinical { get; protected set; }

    /// <summary>Gets whether the totals describe the patients: their flow, their outcomes and their table.</summary>
    public virtual bool HasCharacteristics => !HasOnlySize;

    /// <summary>Gets the fewest patients at hand whom a count, or a step of a curve, may describe.</summary>
    public virtual int SmallestCell => 1;

    public ImmutableArray<double> Thresholds => model.Analyses?.Thresholds ?? [];

    protected StudyProtocol Model => model;

    /// <summary>Gets whether many bins of time and score have the noise that hides outcomes. They then even miscount the events.</summary>
    private bool HasNoisyHiddenBins => model.Task is SurvivalTask && Totals is { Hidden: not null, IsExact: false };

    /// <inheritdoc cref="Estimate.VarianceFactor"/>
    public static double GetVarianceFactor(StudyProtocol model, PatientGroup group) =>
        model.Split is CrossValidation && group == PatientGroup.Development ? 2 : 1;

    /// <summary>Fills in the figures. <see cref="TallyPlan.ReadFigures"/> calls it once.</summary>
    public TalliedFigures Read()
    {
        if (!Tally.Hospitals.IsEmpty)
            ReadEstimates();
        return this;
    }

    /// <summary>Gets whether enough patients of each outcome stand behind curves.</summary>
    public virtual bool HasEnoughForCurves()
    {
        if (Patients < (Totals.Hidden is null ? Federation.Tally.MinGroup : HiddenOutcomes.MinForCurves))
            return false;
        if (Overall is not null)
            return true;

        // Survival curves come from a life table, which has far fewer cells than the bins of a C-index, and so less noise.
        return Plan.Effects.RiskGroups is { } groups && !HasRareOutcome() && !groups.Fit.IsSmall(Totals);
    }

    /// <summary>Reads the table of the patients; empty if the totals have none.</summary>
    public ImmutableArray<TableRowSummary> ReadCharacteristics()
    {
        if (!HasCharacteristics)
            return [];
        if (HasExactCounts)
            return [.. ReadExactCharacteristics().Select(row => row.Summary)];
        return Plan.Cohort.ReadTable(Totals, IsCountExact ? Patients : null);
    }

    /// <summary>Reads that table with its counts and quartiles, from exact totals.</summary>
    public virtual ImmutableArray<CharacteristicRow> ReadExactCharacteristics()
    {
        var variables = Plan.Exact!.Characteristics.Read(Totals);
        var cell = model.Reporting.MinimumCell;
        var outcome = model.Task is RegressionTask ? null : variables[^1];
        return [.. variables.SelectMany(variable => CharacteristicRow.List(variable, Patients, cell, isOutcome: variable == outcome))];
    }

    /// <summary>Reads that table for the patients of each outcome; empty unless they are at hand.</summary>
    public virtual ImmutableArray<OutcomeColumn> ReadCharacteristicsByOutcome() => [];

    /// <summary>Reads that table for each hospital; empty unless several are pooled on one computer.</summary>
    public virtual ImmutableArray<HospitalRows> ReadCharacteristicsByHospital() => [];

    /// <summary>Lists the figures of each hospital alone; empty unless they are at hand.</summary>
    public virtual IEnumerable<TalliedFigures> ListHospitals() => [];

    protected virtual void ReadEstimates()
    {
        ReadSize();
        if (HasOnlySize)
            return;
        Overall = ReadOverall() is { } overall ? WithAssumedShares(overall) : null;

        // The other figures would describe the same few patients, unless only a rare class or the noise of the bins is in the way.
        if (Overall is not null || HasTwoCommonClasses() || HasEnoughHeldOutEvents())
            ReadComparisons();
        if (HasNoisyHiddenBins && Within is not null)
            PreferWithin(Within.Figure);
    }

    protected void ReadComparisons()
    {
        Within = ReadWithin();
        OverOwn = IsHeldOut ? null : ReadPart(Plan.Stratified.OverOwn);

        // The verdict on this difference needs the figure within hospitals, which has the same pairs.
        if (Within is null)
            return;
        OverClinical = ReadPart(Plan.Stratified.OverClinical);

        // A hospital whose patients share one outcome has the weight 0. It is counted all the same, since its absence would say so.
        if (OverClinical?.Hospitals == Within.Hospitals)
            OverClinical = OverClinical with { Hospitals = Hospitals, Patients = Patients };
        Within = Within with { Hospitals = Hospitals, Patients = Patients };
    }

    protected virtual TallyTotals ReadTotals() => IsHeldOut ? new HeldOutTallies(model, Group).Select(ReadAllGroups()) : ReadAllGroups();

    protected TallyTotals ReadAllGroups()
    {
        // The variances of the hospitals' noise add up.
        var noiseFactor = Math.Sqrt(Tally.Summed) * Plan.GetNoiseFactor(Tally.Summed, Group);
        return new TallyTotals(Tally.Totals, noiseFactor);
    }

    protected void ReadSize()
    {
        Patients = CountPatients();
        Hospitals = IsHeldOut ? HeldOutTallies.ReadSize(Totals).Hospitals : Tally.Hospitals.Length;
    }

    private int CountPatients()
    {
        // A held-out group that is too small has sent only its size.
        if (Plan.Exact is not null && Totals.IsExact && Totals[ScoreBins.Patients][0] > 0)
            return (int)ScoreBins.CountPatients(Totals);
        if (IsHeldOut)
            return HeldOutTallies.ReadSize(Totals).Patients;
        if (IsCountExact)
            return (int)Tally.Hospitals.Sum(hospital => hospital.Patients);
        return (int)Math.Round(ScoreBins.CountPatients(Totals));
    }

    /// <summary>The figure within hospitals needs no bins, and so has less noise. At one hospital, it is the overall figure.</summary>
    private void PreferWithin(Estimate within)
    {
        var isPrecise = Overall is not null && Math.Sqrt(Overall.NoiseVariance) <= OverallConcordance.MaxNoise;
        if (!isPrecise)
            Overall = Hospitals == 1 ? within : null;
    }

    private Estimate? ReadOverall()
    {
        if (HasRareOutcome() || HasFewEventsForBins())
            return null;
        if ((model.Task is not SurvivalTask || HasNoisyHiddenBins) && Plan.Overall is OverallConcordance auc)
            return WithVarianceFactor(auc.Read(Totals, reference: Totals, model.Reporting.MinimumCell, Outcomes));
        return WithVarianceFactor(Plan.Overall.Read(Totals, reference: Totals, model.Reporting.MinimumCell));
    }

    protected Estimate? WithVarianceFactor(Estimate? figure) =>
        figure is null ? null : figure with { VarianceFactor = VarianceFactor * figure.VarianceFactor };

    /// <summary>The patients' table counts each outcome in one cell, so it has far less noise than a sum over the bins.</summary>
    private bool HasRareOutcome()
    {
        if (Outcomes is not { } outcomes)
            return false;
        var fewest = model.Task is SurvivalTask ? outcomes[1] : outcomes.Min();
        return fewest < model.Reporting.MinimumCell;
    }

    /// <summary>Noise on the many bins of a C-index can feign enough events, and so hide how uncertain the figure is.</summary>
    private bool HasFewEventsForBins()
    {
        if (model.Task is not SurvivalTask || Totals.IsExact || Outcomes is not { } outcomes)
            return false;

        var table = Plan.Bins.ReadTable(Totals, Totals, output: 0);
        return outcomes[1] < table.GetSmallestClass(model.Reporting.MinimumCell, Totals.CountNoise);
    }

    private bool HasEnoughHeldOutEvents() =>
        IsHeldOut && model.Task is SurvivalTask && Outcomes![1] >= Math.Max(Federation.Tally.MinGroup, model.Reporting.MinimumCell);

    private bool HasTwoCommonClasses() => model.Task is MulticlassTask && ListCommonClasses().Length >= 2;

    /// <summary>Lists the patients with and without each class that is large enough for a figure.</summary>
    private (double With, double Without)[] ListCommonClasses()
    {
        var tables = Enumerable.Range(0, Plan.Bins.Tables).Select(output => Plan.Bins.ReadTable(Totals, Totals, output));
        var common = tables.Where(table => !table.HasSmallClass(model.Reporting.MinimumCell, Totals.PlainCountNoise));
        return [.. common.Select(table => table.GetClassSizes())];
    }

    /// <summary>Gives a figure the sizes of classes that <see cref="StudyTally.AssumedShares"/> has for this group, if any.</summary>
    private Estimate WithAssumedShares(Estimate figure)
    {
        if (!Tally.AssumedShares.TryGetValue(Group, out var shares))
            return figure;
        if (shares.Length != figure.ClassSizes.Length)
            shares = [.. figure.ClassSizes.Select(_ => (0.5, 0.5))];
        return figure with { ClassSizes = Array.ConvertAll(shares, share => (share.With * Patients, share.Without * Patients)) };
    }

    private PartEstimate? ReadWithin()
    {
        var within = ReadPart(Plan.Stratified.Within);
        if (within is null)
            return null;
        if (Tally.ClinicalWithin.TryGetValue(Group, out var clinical))
        {
            var gain = Plan.Stratified.OverClinical?.Read(Totals, VarianceFactor)?.Value ?? 0;
            within = within with { Figure = within.Figure with { Value = Math.Min(1, clinical + gain) } };
        }

        if (model.Task is RegressionTask)
            return within;

        // An AUC or a C-index gets the score interval, with the classes' sizes over all hospitals.
        var share = within.Figure with { Value = Math.Max(0, within.Figure.Value), ClassSizes = ListCommonClasses() };
        return within with { Figure = WithAssumedShares(share) };
    }

    protected PartEstimate? ReadPart(WithinFigure? declared)
    {
        var part = declared?.ReadPart(Totals, VarianceFactor);
        if (part is null || IsTooNoisy(part.Figure))
            return null;
        return part with { Patients = CountPatients(part) };
    }

    /// <summary>Few pairs within hospitals make an AUC or a C-index noisy, however many patients there are in all.</summary>
    private bool IsTooNoisy(Estimate figure)
    {
        if (model.Task is RegressionTask)
            return false;
        return OverallConcordance.IsTooNoisy(figure.NoiseVariance, Totals);
    }

    /// <summary>The same hospitals get the same number in every figure, although each has counted them with its own noise.</summary>
    private int CountPatients(PartEstimate part)
    {
        if (part.Hospitals == Hospitals)
            return Patients;
        if (part.Hospitals == Within?.Hospitals)
            return Within.Patients;
        return Math.Min(Patients, part.Patients);
    }
}
