namespace Lamella.Evidence;

/// <summary>A line of a plot.</summary>
/// <param name="Kind">Its style class.</param>
/// <param name="Name">Its entry in the legend.</param>
internal sealed record PlotCurve(string Kind, string Name, (double X, double Y)[] Points)
{
    public static XElement BuildLegend(IEnumerable<PlotCurve> curves) =>
        El("ul", Class("legend"), curves.Select(curve => El("li", Class("arm " + curve.Kind), curve.Name)));
}
