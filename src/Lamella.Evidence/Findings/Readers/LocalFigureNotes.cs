namespace Lamella.Evidence;

/// <summary>Says how the figures of a local study are calculated. None is withheld, so one is absent only if it is undefined.</summary>
internal sealed class LocalFigureNotes(StudyProtocol protocol) : FigureNotes(protocol)
{
    protected override string Pooling => "from their predictions";

    public override string DescribeMethod(FigureKind kind, int hospitals) =>
        kind == FigureKind.MinusClinicalModel ? $"Paired difference in {Metric}, {Pooling}." : base.DescribeMethod(kind, hospitals);

    public override string DescribeAbsence(FigureKind kind, bool hasOverall) => kind is FigureKind.SlideRatio or FigureKind.SlideSlope
        ? "The adjusted effect of the slide score cannot be estimated: the patients are too few, or the score separates their outcomes."
        : "The figure is undefined: no two tested patients differ in outcome, or a score is not finite.";
}
