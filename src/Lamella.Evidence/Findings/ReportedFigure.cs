using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>A figure about the study's model, with the patients behind it, or the reason why it is absent.</summary>
/// <param name="Method">How it is calculated, in words.</param>
public sealed record ReportedFigure(FigureKind Kind, string Method)
{
    /// <summary>Gets the value; null exactly if there is an <see cref="Absence"/>.</summary>
    public double? Value { get; init; }

    /// <summary>Gets the lower end of the interval; null without one.</summary>
    public double? Low { get; init; }

    /// <summary>Gets its upper end.</summary>
    public double? High { get; init; }

    /// <summary>Gets the level of the interval, such as 0.95; null without an interval.</summary>
    public double? Level { get; init; }

    /// <summary>Gets the tested patients; 0 (and not written) if unknown. A number from totals can have noise.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Patients { get; init; }

    /// <summary>Gets the number of hospitals whose patients are in it.</summary>
    public int Hospitals { get; init; }

    /// <summary>Gets the ids of these hospitals; null if only their number is known.</summary>
    public ImmutableArray<string>? Sites { get; init; }

    /// <summary>Gets the answer by the protocol's rule; null for a figure that compares nothing.</summary>
    public VerdictKind? Verdict { get; init; }

    /// <summary>Gets why it has no value; null if it has one.</summary>
    public string? Absence { get; init; }
}

/// <summary>What a <see cref="ReportedFigure"/> is.</summary>
public enum FigureKind
{
    /// <summary>The metric over all tested patients of the training hospitals.</summary>
    Overall,

    /// <summary>The metric among patients of the same hospital; larger hospitals weigh more.</summary>
    WithinHospitals,

    /// <summary>The plain mean of the hospitals' metrics.</summary>
    MeanOfHospitals,

    /// <summary>The metric at the hospitals that did not train.</summary>
    External,

    /// <summary>The metric on the patients whom the tables mark for testing.</summary>
    TestSet,

    /// <summary>The metric at one hospital.</summary>
    Hospital,

    /// <summary>The model minus the hospitals' own models.</summary>
    MinusOwnModels,

    /// <summary>The model minus the one on clinical data alone.</summary>
    MinusClinicalModel,

    /// <summary>The adjusted odds or hazard ratio of the slide score.</summary>
    SlideRatio,

    /// <summary>The adjusted effect of the slide score on a number.</summary>
    SlideSlope,

    /// <summary>The concordance of the number of tiles with the outcome.</summary>
    TileCount,

    /// <summary>The metric of a model on the clinical data alone.</summary>
    ClinicalModel,

    /// <summary>The metric of a regression on the slides alone, in a local study.</summary>
    SlidesAlone,
}

internal static class ReportedFigures
{
    /// <summary>Finds the figure of a kind; null unless it has a value.</summary>
    public static ReportedFigure? Find(this ImmutableArray<ReportedFigure> figures, FigureKind kind) =>
        figures.FirstOrDefault(figure => figure.Kind == kind && figure.Value is not null);

    /// <summary>Finds a hospital's figure; null unless it has a value.</summary>
    public static ReportedFigure? Find(this ImmutableArray<ReportedFigure> figures, SiteId site) =>
        figures.FirstOrDefault(figure => figure is { Kind: FigureKind.Hospital, Value: not null } && figure.Sites?[0] == site.Value);

    /// <summary>Finds why a figure is absent; null if it has a value, or the study does not ask for it.</summary>
    public static string? FindAbsence(this ImmutableArray<ReportedFigure> figures, FigureKind kind) =>
        figures.FirstOrDefault(figure => figure.Kind == kind)?.Absence;
}
