using System.Xml.Linq;

namespace Lamella.Coordinator.Console;

/// <summary>Draws the losses of a model's runs by round.</summary>
internal static class LearningPlot
{
    private const double Width = 320, Height = 170;

    /// <returns>SVG markup, whose texts are escaped.</returns>
    public static string Draw(string model, IReadOnlyList<RunProgress> runs)
    {
        var rounds = runs.SelectMany(run => run.Rounds).ToList();
        var last = Math.Max(5, rounds.Max(round => round.Round));
        var x = new Axis(0, last, 42, Width - 10, ticks: 4);
        var y = Axis.Around(rounds.SelectMany(r => new[] { r.Loss, r.ValidationLoss }).OfType<double>(), Height - 24, 8, ticks: 4);
        return Html.El("svg", Html.At("viewBox", $"0 0 {Width} {Height}"), Html.At("role", "img"),
            Html.At("aria-label", $"Loss of {model} by round"), Svg.Grid(x, y),
            runs.SelectMany(run => new[] { Curve(run, r => r.Loss, "curve"), Curve(run, r => r.ValidationLoss, "curve validation") }))
            .ToString(SaveOptions.DisableFormatting);

        XElement Curve(RunProgress run, Func<RoundView, double?> loss, string style) =>
            Svg.Path(run.Rounds.Where(r => loss(r) is { } value && double.IsFinite(value)).Select(r => (x[r.Round], y[loss(r)!.Value])),
                style);
    }
}
