namespace Lamella.Evidence;

/// <summary>Two axes with their grid and titles, and the shapes between them.</summary>
internal sealed record PlotFrame(Axis X, Axis Y, string XTitle, string YTitle)
{
    private const double Left = 52, Right = 386, Top = 30;

    /// <summary>Gets the height of the drawing, with the title below the axis.</summary>
    public double Height => Y[Y.Low] + 40;

    /// <summary>Creates the frame of a figure in the main part.</summary>
    public static PlotFrame Of(Interval x, Interval y, string xTitle, string yTitle, double height = Right - Left) =>
        new(new Axis(x.Low, x.High, Left, Right), new Axis(y.Low, y.High, Top + height, Top), xTitle, yTitle);

    public IEnumerable<XElement> DrawGrid()
    {
        double left = X[X.Low], right = X[X.High], bottom = Y[Y.Low], top = Y[Y.High];
        foreach (var tick in X.Ticks)
        {
            yield return Svg.Line(X[tick], top, X[tick], bottom, "grid");
            yield return Svg.Text(X[tick], bottom + 16, X.Label(tick), "small", "middle");
        }

        foreach (var tick in Y.Ticks)
        {
            yield return Svg.Line(left, Y[tick], right, Y[tick], "grid");
            yield return Svg.Text(left - 6, Y[tick] + 4, Y.Label(tick), "small", "end");
        }

        yield return Svg.Text((left + right) / 2, bottom + 34, Svg.Shorten(XTitle, (int)((right - left) / 4.6)), "small", "middle");
        yield return Svg.Text(left, top - 10, YTitle, "small");
    }

    public XElement DrawDiagonal() => Svg.Line(X[X.Low], Y[Y.Low], X[X.High], Y[Y.High], "chance");

    public XElement DrawLine(IEnumerable<PlotPoint> points, string kind) =>
        Svg.Path(points.Select(point => (X[point.X], Y[point.Y])), $"curve {kind}");

    public XElement DrawBand(PlotCurve low, PlotCurve high) =>
        Svg.Path(high.Points.Concat(low.Points.Reverse()).Select(point => (X[point.X], Y[point.Y])), $"band {low.Kind}", closed: true);

    /// <summary>Draws the means of groups, or faint marks for single patients.</summary>
    public IEnumerable<XElement> DrawMarks(IEnumerable<PlotPoint> points, bool arePatients = false) =>
        points.Select(point => Svg.Mark(arePatients ? "federated faint" : "federated", X[point.X], Y[point.Y], arePatients ? 2.75 : 4.5));

    public XElement Draw(string id, string title, string description, params object?[] shapes) =>
        Svg.Plot(id, Right + 14, Height, title, description, DrawGrid(), shapes);
}

/// <summary>A line of a plot.</summary>
/// <param name="Kind">Its style class.</param>
/// <param name="Name">Its entry in the legend.</param>
internal sealed record PlotCurve(string Kind, string Name, IReadOnlyList<PlotPoint> Points);
