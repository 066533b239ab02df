namespace Lamella.Evidence;

/// <summary>Says how each figure is calculated, and why it can be absent.</summary>
/// <param name="isLocal">Whether one computer has all predictions. Nothing is then withheld, so a figure can only be undefined.</param>
internal sealed class FigureNotes(StudyProtocol protocol, bool isLocal)
{
    public const string PrivateHospitals = "Under differential privacy, each hospital\u2019s own result stays at that hospital.";

    private string Metric => ReportFormat.Metric(MetricSet.For(protocol.Task).Primary.Name);

    /// <summary>Gets how the patients of a figure are taken together.</summary>
    private string Pooling => isLocal ? "from their predictions" : "from masked totals";

    /// <summary>Says which patients a hospital needs for a model of its own.</summary>
    public static string DescribeOwnModel(StudyProtocol protocol) => $"{TallyRules.MinOwnPatients} training patients" + protocol.Task switch
    {
        RegressionTask => "",
        SurvivalTask => $" with {TallyRules.MinOwnOutcome} events",
        _ => $" ({TallyRules.MinOwnOutcome} in each of two classes)",
    };

    /// <summary>Says what weighs a hospital in a figure within hospitals.</summary>
    public static string DescribeWeight(TaskSpec task) => task switch
    {
        RegressionTask => "the variation of its outcomes",
        MulticlassTask => "its comparable pairs over its patients (van Elteren 1960), which also weigh the classes",
        _ => "its comparable pairs over its patients (van Elteren 1960)",
    };

    /// <summary>Says how the figures about a number are freed of the hospitals' levels, after a space; empty for other tasks.</summary>
    public static string DescribeCentring(TaskSpec task)
    {
        if (task is not RegressionTask)
            return "";
        return " For R\u00B2 within hospitals and the difference from the clinical model, each hospital first removed each model\u2019s "
            + "mean error there.";
    }

    /// <param name="estimate">Null if the figure is absent.</param>
    /// <param name="level">That of its interval; null for the usual one.</param>
    public ReportedFigure Create(FigureKind kind, int hospitals, int? patients, MeanInterval? estimate, double? level = null) =>
        new(kind, DescribeMethod(kind, hospitals))
        {
            Value = estimate?.Mean,
            Low = estimate?.Low,
            High = estimate?.High,
            Level = estimate?.Low is null ? null : level ?? ReportFormat.UsualLevel,
            Patients = patients ?? 0,
            Hospitals = hospitals,
        };

    /// <summary>Creates a metric of all patients of a group.</summary>
    public ReportedFigure Create(FigureKind kind, Estimate metric, GroupEstimates group) =>
        Create(kind, group.Hospitals, group.Patients, MeanInterval.OfMetric(metric));

    private string DescribeMethod(FigureKind kind, int hospitals)
    {
        var centring = DescribeCentring(protocol.Task);
        var mean = $"each weighted by {DescribeWeight(protocol.Task)}";
        return kind switch
        {
            FigureKind.Overall => $"{Metric} of all tested patients together, {Pooling}.",
            FigureKind.External when !protocol.AddedCohorts.IsEmpty => $"{Metric} of the external cohort, from its predictions.",
            FigureKind.External when hospitals == 1 && protocol.Plan.Tariff is null && !isLocal =>
                $"{Metric} at the hospital that did not train: its own figure if it has one, and else {Pooling}.",
            FigureKind.External => $"{Metric} of the patients of the hospitals that did not train, {Pooling}.",
            FigureKind.TestSet when !protocol.Split.ReadsMarks => $"{Metric} of the patients whom secret lots held out, {Pooling}.",
            FigureKind.TestSet => $"{Metric} of the patients whom the tables mark for testing, {Pooling}.",
            FigureKind.ClinicalModel => $"{Metric} of the model on the clinical data alone, {Pooling}.",
            FigureKind.SlidesAlone => $"{Metric} of a ridge regression on the slides alone, {Pooling}.",
            FigureKind.WithinHospitals => $"Mean {Metric} over hospitals, {mean}.{centring}",
            FigureKind.Hospital when protocol.IsEvaluation => $"{Metric} of the hospital's tested patients.",
            FigureKind.Hospital when ScopeScores.JoinsFolds(protocol) =>
                $"{Metric} of the hospital's tested patients of all folds together, averaged over seeds.",
            FigureKind.Hospital => $"{Metric} of the hospital's tested patients, averaged over folds and seeds.",
            FigureKind.MinusClinicalModel when isLocal && !protocol.IsPooled => $"Paired difference in {Metric}, {Pooling}.",
            FigureKind.MinusClinicalModel => $"Paired difference in {Metric}: mean over hospitals, {mean}.{centring}",
            FigureKind.MinusOwnModels => $"Paired difference in {Metric}: mean over hospitals, {mean}.",
            FigureKind.SlideRatio => $"Adjusted {ReportFormat.RatioName(protocol.Task)} per standard deviation of the slide score"
                + $"{protocol.Setting.Stratified}, with Wald's interval.",
            FigureKind.SlideSlope => "Adjusted change of the outcome per standard deviation of the slide score, "
                + $"{protocol.Setting.IfSeveral("within hospitals, ")}by least squares.",
            _ => throw new ArgumentOutOfRangeException(nameof(kind)),
        };
    }

    /// <param name="hasOverall">Whether the study has its figure over all patients.</param>
    public string DescribeAbsence(FigureKind kind, bool hasOverall) => kind switch
    {
        FigureKind.SlideRatio or FigureKind.SlideSlope when isLocal =>
            "The adjusted effect of the slide score cannot be estimated: the patients are too few, or the score separates their outcomes.",
        FigureKind.MinusOwnModels => DescribeAbsentOwnModels(hasOverall),
        _ when isLocal => "The figure is undefined: no two tested patients differ in outcome, or a score is not finite.",
        FigureKind.Overall => DescribeSmallGroup(),
        FigureKind.TestSet => $"The test set has no figure: it has {DescribeShortage(isHeldOut: true)}",
        FigureKind.External =>
            $"The hospitals that did not train have no figure together: their totals have {DescribeShortage(isHeldOut: true)}",
        FigureKind.WithinHospitals or FigureKind.MinusClinicalModel when protocol.IsPrivate =>
            "With differential privacy, hospitals send no sums that compare patients or models within a hospital.",
        FigureKind.WithinHospitals when !hasOverall => DescribeSmallGroup(),
        FigureKind.WithinHospitals => "Too few tested patients of the same hospital differ in outcome.",
        FigureKind.Hospital => "The result is pending or undefined: no two tested patients differ in outcome, or a score is not finite.",
        FigureKind.MinusClinicalModel =>
            "The totals have no difference between the two models: they are pending, or too few patients stand behind them.",
        FigureKind.SlideRatio =>
            "The protocol\u2019s adjusted ratio of the slide score is withheld: there are too few patients or events for its terms.",
        FigureKind.SlideSlope => "The adjusted effect of the slide score is withheld: there are too few patients.",
        _ => throw new ArgumentOutOfRangeException(nameof(kind)),
    };

    private string DescribeSmallGroup()
    {
        var isHeldOut = protocol.Plan.Groups.Main != PatientGroup.Development;
        return $"The hospitals{(protocol.IsEvaluation ? "" : " that trained")} have tested {DescribeShortage(isHeldOut)}";
    }

    private string DescribeShortage(bool isHeldOut)
    {
        var group = protocol.Task switch
        {
            RegressionTask => "patients with different outcomes",
            SurvivalTask => "patients with the event",
            _ => "patients of one of the classes",
        };
        return $"too few {group}. {DescribeNeed(isHeldOut)}";
    }

    private string DescribeNeed(bool isHeldOut)
    {
        var inAll = isHeldOut ? $", and {Tally.MinGroup} patients in all" : "";
        return $"The figure needs at least {ExactBins.GetSmallestCell(protocol)} of them{inAll}.";
    }

    private string DescribeAbsentOwnModels(bool hasOverall)
    {
        if (TalliedComparer.GetBlockingReason(protocol) is { } reason)
            return reason;
        if (protocol.IsPrivate)
            return "With differential privacy, hospitals send no comparison with their own models.";
        if (!protocol.Baselines.Local)
            return "The protocol does not include hospitals\u2019 own models, so the federated model has nothing to be compared with.";
        if (!hasOverall)
            return "The hospitals that trained have tested too few patients for a comparison.";
        return "The hospitals that could train a model of their own have too few patients for a comparison. A hospital needs "
            + $"{DescribeOwnModel(protocol)} for one.";
    }
}
