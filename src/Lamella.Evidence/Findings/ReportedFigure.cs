using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>A figure about the federated model, with the patients behind it, or the reason why it is absent.</summary>
/// <param name="Method">How it is calculated, in words.</param>
internal sealed record ReportedFigure(FigureKind Kind, string Method)
{
    /// <summary>Gets the value; null exactly if there is an <see cref="Absence"/>.</summary>
    public double? Value { get; init; }

    public double? Low { get; init; }

    public double? High { get; init; }

    /// <summary>Gets the level of the interval, such as 0.95; null without an interval.</summary>
    public double? Level { get; init; }

    /// <summary>Gets the tested patients; 0 (and not written) if unknown. A number from totals can have noise.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Patients { get; init; }

    public int Hospitals { get; init; }

    /// <summary>Gets the ids of these hospitals; null if only their number is known.</summary>
    public ImmutableArray<string>? Sites { get; init; }

    /// <summary>Gets the answer by the protocol's rule; null for a figure that compares nothing.</summary>
    public VerdictKind? Verdict { get; init; }

    public string? Absence { get; init; }
}

internal enum FigureKind
{
    Overall,
    WithinHospitals,
    MeanOfHospitals,
    External,
    TestSet,
    Hospital,
    MinusOwnModels,
    MinusClinicalModel,
    SlideRatio,
    SlideSlope,
    TileCount,
    ClinicalModel,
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
