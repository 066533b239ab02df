using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>What the totals say about one group of patients, besides its main figure and its ratios.</summary>
internal sealed record GroupFindings(PatientGroup Group)
{
    /// <summary>Gets whether its patients are those of cohorts that tested the finished model on the same computer.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOfAddedCohorts { get; init; }

    /// <summary>Gets the figure within hospitals, and those about the clinical model, as far as they have a value.</summary>
    public ImmutableArray<ReportedFigure> Figures { get; init; } = [];

    /// <summary>Gets the clinical model's figure within hospitals, to which that difference adds up; null if unknown.</summary>
    public double? ClinicalWithin { get; init; }

    public GroupTotals Totals { get; init; } = new();

    /// <summary>Gets whether the slides add among these held-out patients; null unless a private study tests that.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SlideTest? SlideTest { get; init; }

    /// <summary>Gets the flow of patients; null under differential privacy.</summary>
    public FlowCounts? Flow { get; init; }

    /// <summary>Gets the patients of each class, or without and with the event; empty if unknown, or if one has too few.</summary>
    public ImmutableArray<int> Outcomes { get; init; } = [];

    /// <summary>Gets the median follow-up in the unit of the time; null if unknown.</summary>
    public double? MedianFollowUp { get; init; }

    /// <summary>Gets the median survival in the unit of the time; null if it is not reached, or unknown.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? MedianSurvival { get; init; }

    public ImmutableArray<TableRowSummary> Characteristics { get; init; } = [];

    /// <summary>Gets the same rows with counts and quartiles; null unless the totals are exact.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<CharacteristicRow>? CountedCharacteristics { get; init; }

    /// <summary>Gets these rows for the patients of each outcome; null unless it is the main group of a local study.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<OutcomeColumn>? CharacteristicsByOutcome { get; init; }

    /// <summary>Gets these rows for each hospital; null unless several are pooled on one computer.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<HospitalRows>? CharacteristicsByHospital { get; init; }

    /// <summary>Gets whether the group's counts have no noise.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsExact => Flow is { CountNoise: 0 };

    /// <summary>Gets why the group has no exact totals; null if no hospital has objected.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ExactObjection? Objection { get; init; }

    public required PredictionCurves Curves { get; init; }

    /// <summary>
    /// Gets how the released model was calibrated on these patients, whose own figures are from before; null if it was not.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Rescaling? Rescaling { get; init; }

    /// <summary>Gets the curves of the clinical model on the same patients; null without one.</summary>
    public PredictionCurves? ClinicalCurves { get; init; }

    /// <summary>Gets the calibration at each of several external hospitals that has enough events; null without any.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<HospitalFit>? CalibrationByHospital { get; init; }
}

/// <summary>How the predictions fit the patients of one external hospital.</summary>
/// <param name="ObservedExpected">For the event, for each class that has enough patients, or for the number.</param>
/// <param name="CalibrationSlope">With its 95 % interval; of several classes, the mean of theirs. Null if it is not determined.</param>
internal sealed record HospitalFit(
    SiteId Site, int Patients, ImmutableArray<ObservedExpected> ObservedExpected, MeanInterval? CalibrationSlope);

/// <summary>The score test whether the slides add to the clinical data.</summary>
/// <param name="Z">Its statistic. Above 1.96, they add.</param>
/// <param name="Detectable">About the gain in the study's metric that four studies of five would have found.</param>
internal sealed record SlideTest(int Patients, double Z, double Detectable);

/// <summary>How a group's totals came about, and what they lack.</summary>
internal sealed record GroupTotals
{
    public int Hospitals { get; init; }

    /// <summary>Gets whether the hospitals agreed to exact totals.</summary>
    public bool IsExact { get; init; }

    /// <summary>Gets whether they have differential privacy.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsPrivate { get; init; }

    /// <summary>Gets the sentence that says what the curves follow from.</summary>
    public string Source { get; init; } = "";

    /// <summary>Gets what the main methods say about them; null for patients at hand.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Summary { get; init; }

    /// <summary>Gets what the supplement says about their noise; null for nothing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Method { get; init; }

    /// <summary>Gets the limit that their noise sets; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Limit { get; init; }

    /// <summary>Gets whether the flow of patients, their outcomes and their table have no noise.</summary>
    public bool HasExactCounts { get; init; }

    /// <summary>Gets whether every sum that ties outcomes to scores has noise, as held-out patients had in release 0.7.0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HidesOutcomes { get; init; }

    /// <summary>Gets the standard deviation of the noise on the group's main figure; null if it is too small to show.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? FigureNoise { get; init; }

    /// <summary>Gets the standard deviation of the noise on a count.</summary>
    public double CountNoise { get; init; }

    /// <summary>Gets that on any other sum.</summary>
    public double SumNoise { get; init; }

    /// <inheritdoc cref="Estimate.VarianceFactor"/>
    public double VarianceFactor { get; init; }

    /// <summary>Gets the patients of a group that is too small for any other totals; else null.</summary>
    public ShownCount? OnlySize { get; init; }

    /// <summary>Gets whether a hospital is left out, because too few others would hide its few patients.</summary>
    public bool LacksSmallHospital { get; init; }

    /// <summary>Gets whether the intervals assume shares of the outcomes, from which the true ones could otherwise be solved.</summary>
    public bool AssumesShares { get; init; }

    /// <summary>Gets whether a private R² has a wider interval because of outliers.</summary>
    public bool HasOutliers { get; init; }

    /// <summary>Gets whether the events, or the patients of the rarest class, are fewer than recommended.</summary>
    public bool HasRareOutcome { get; init; }

    /// <summary>Gets their number; null if they are enough, or if it is withheld.</summary>
    public int? Rarest { get; init; }
}
