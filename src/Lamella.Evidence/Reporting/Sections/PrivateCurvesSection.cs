namespace Lamella.Evidence;

/// <summary>Draws the few curves that differential privacy allows a held-out group.</summary>
internal sealed class PrivateCurvesSection(ReportView view, GroupFindings group)
{
    private readonly PredictionCurves curves = group.Curves;
    private readonly CurvesSection usual = new(view, group);

    public IEnumerable<XElement?> ListContent()
    {
        var expected = ExpectedTable.Build(view.Protocol, curves);
        if (curves.Absence is not null)
            return [expected, El("p", Class("withheld"), curves.Absence)];

        var table = view.Protocol.Task is SurvivalTask ? "two risk groups at three times" : "five ranges of the prediction";
        var introduction = El("p", $"These patients took no part in training. The curves are coarse: they follow from counts in {table}, "
            + $"each with noise of about {curves.CountNoise:0.0} patients. The intervals include it.");
        return Draw().Prepend(introduction).Append(expected);
    }

    private IEnumerable<XElement?> Draw() => view.Protocol.Task switch
    {
        BinaryTask => [usual.DrawTwoClasses()],
        MulticlassTask => [usual.DrawClasses()],
        SurvivalTask => new SurvivalSection(view, view.Findings.EffectsOf(group.Group)).BuildWithoutTests(),
        _ => [usual.DrawNumbers()],
    };
}
