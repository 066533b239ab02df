namespace Lamella.Evidence;

/// <summary>The patients whom a figure is about, and how they are taken together.</summary>
/// <param name="Site">The hospital of the kind <see cref="FigureKind.Hospital"/>.</param>
internal readonly record struct PatientScope(FigureKind Kind, SiteId? Site = null)
{
    public static PatientScope Overall { get; } = new(FigureKind.Overall);

    public static PatientScope WithinHospitals { get; } = new(FigureKind.WithinHospitals);

    public static PatientScope MeanOfHospitals { get; } = new(FigureKind.MeanOfHospitals);

    public static PatientScope External { get; } = new(FigureKind.External);

    public static PatientScope TestSet { get; } = new(FigureKind.TestSet);

    public static PatientScope At(SiteId site) => new(FigureKind.Hospital, site);

    public static PatientScope Of(PatientGroup group) => new(GroupWords.Of(group).Kind);
}
