using System.Xml.Linq;

namespace Lamella.Coordinator.Console;

/// <summary>Draws a model's runs by round: their losses, or without those the change of their weights.</summary>
internal sealed class LearningPlot(string model, IReadOnlyList<RunProgress> runs)
{
    private const double Width = 320, Height = 170;

    private readonly List<RoundView> rounds = [.. runs.SelectMany(run => run.Rounds)];

    public bool HasLoss => rounds.Exists(round => round.Loss is not null);

    public string Caption => $"{model}: {(HasLoss ? "loss" : "change of the weights")} by round";

    /// <summary>Gets the plots of the models that have something to draw.</summary>
    public static List<LearningPlot> Of(IEnumerable<RunProgress> runs) => [.. runs.Where(run => run.Rounds.Any(HasValue))
        .GroupBy(run => run.Strategy).Select(model => new LearningPlot(model.Key, [.. model]))];

    /// <returns>SVG markup, whose texts are escaped.</returns>
    public string Draw()
    {
        var x = new Axis(0, Math.Max(5, rounds.Max(round => round.Round)), 42, Width - 10, ticks: 4);
        var y = Axis.Around(rounds.SelectMany(r => new[] { Main(r), Validation(r) }).OfType<double>(), Height - 24, 8, ticks: 4);
        return Html.El("svg", Html.At("viewBox", $"0 0 {Width} {Height}"), Html.At("role", "img"), Html.At("aria-label", Caption),
            new PlotFrame(x, y, XTitle: "", YTitle: "").DrawGrid(),
            runs.SelectMany(run => new[] { Curve(run, Main, "curve"), Curve(run, Validation, "curve validation") }))
            .ToString(SaveOptions.DisableFormatting);

        XElement Curve(RunProgress run, Func<RoundView, double?> of, string style) =>
            Svg.Path(run.Rounds.Where(r => of(r) is { } value && double.IsFinite(value)).Select(r => (x[r.Round], y[of(r)!.Value])), style);
    }

    private static bool HasValue(RoundView round) => round.Loss is not null || round.Change is not null;

    /// <summary>A plot has one quantity, so a round without it is left out.</summary>
    private double? Main(RoundView round) => HasLoss ? round.Loss : round.Change;

    private double? Validation(RoundView round) => HasLoss ? round.ValidationLoss : null;
}
