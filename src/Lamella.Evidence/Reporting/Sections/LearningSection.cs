namespace Lamella.Evidence;

/// <summary>Plots validation and training loss by round, with one panel per arm and the same axes in each row.</summary>
internal static class LearningSection
{
    private const double Width = 236, Height = 168, Left = 40, Right = 222, Top = 26, Bottom = 138;
    private const int MaxTitle = 32;
    private const int MaxTitleLength = 34;

    public static XElement Build(ReportView view)
    {
        var validation = Panels(view, "learning-validation", "Validation loss", p => p.ValidationLoss);
        var loss = Panels(view, "learning-loss", "Training loss", p => p.Loss);
        var section = Section("learning", "How the models learned");
        if (validation is null && loss is null)
            section.Add(El("p", ExplainNoCurves(view.Protocol)));
        if (TrainingAdvice.Describe(view) is { } kept)
            section.Add(El("p", kept));

        const string Lines = " Thin lines: single seeds; thick line: their mean. ";
        if (validation is not null)
        {
            section.Add(Figure(validation, El("b", "Loss on validation patients."),
                Lines + "These patients decided when training stopped; test patients take no part in it."));
        }

        if (loss is not null)
            section.Add(Figure(loss, El("b", "Training loss of each round."), Lines + ExplainTrainingLoss(view)));
        return section;
    }

    private static string ExplainTrainingLoss(ReportView view)
    {
        if (view.IsLocal)
            return "It is that of the first fold.";
        return view.IsSimulated
            ? "Each arm's loss is measured on its own training patients, so do not compare its level between arms."
            : "Mean over the hospitals of the round, weighted by their training patients.";
    }

    private static string ExplainNoCurves(StudyProtocol protocol)
    {
        if (SiteMetrics.AskedInRounds(protocol).Contains(SiteMetrics.TrainingLoss))
            return "No learning curves were recorded.";
        return "There is no learning curve: hospitals send no training loss, which would tell more about their patients.";
    }

    private static XElement? Panels(ReportView view, string id, string what, Func<LearningCurvePoint, double?> value)
    {
        // A regression that was fitted in one piece has a single point, and no curve.
        var points = view.Course.Curves.Where(p => value(p) is { } v && double.IsFinite(v)).GroupBy(p => (p.ArmId, p.Seed))
            .Where(run => run.Count() > 1).SelectMany(run => run).ToArray();
        if (points.Length == 0)
            return null;
        var y = Axis.Around(points.Select(p => value(p)!.Value), Bottom, Top, 4);
        var x = new Axis(points.Min(p => p.Round), Math.Max(1, points.Max(p => p.Round)), Left, Right, 4);
        var arms = points.GroupBy(p => p.ArmId).OrderBy(g => g.Key.Order);
        return El("div", Class("panels"), arms.Select((arm, i) => Panel(view, $"{id}{i}", what, arm.Key, [.. arm], value, x, y)));
    }

    private static XElement Panel(
        ReportView view, string id, string what, ArmId arm, LearningCurvePoint[] points,
        Func<LearningCurvePoint, double?> value, Axis x, Axis y)
    {
        var name = view.ArmName(arm);
        var mean = points.GroupBy(p => p.Round).OrderBy(g => g.Key)
            .Select(g => (Round: g.Key, Value: g.Average(p => value(p)!.Value))).ToArray();
        var seeds = points.GroupBy(p => p.Seed).ToArray();
        var kind = ReportView.Kind(arm);
        var title = name.Length <= MaxTitleLength ? name : name[..(MaxTitleLength - 1)] + "\u2026";
        var content = new List<XElement> { Svg.Text(0, 14, Svg.Shorten(title, MaxTitle), "strong small") };
        content.AddRange(y.Ticks.SelectMany(
            t => new[] { Svg.Line(Left, y[t], Right, y[t], "grid"), Svg.Text(Left - 5, y[t] + 3.5, y.Label(t), "tiny", "end") }));
        content.AddRange(x.Ticks.Where(double.IsInteger).Select(t => Svg.Text(x[t], Bottom + 13, x.Label(t), "tiny", "middle")));
        content.Add(Svg.Text((Left + Right) / 2, Height - 3, "round", "tiny", "middle"));
        if (seeds.Length > 1)
            content.AddRange(
                seeds.Select(s => Svg.Path(s.OrderBy(p => p.Round).Select(p => (x[p.Round], y[value(p)!.Value])), "curve thin " + kind)));
        content.Add(Svg.Path(mean.Select(m => (x[m.Round], y[m.Value])), "curve " + kind));
        return Svg.Plot(
            id, Width, Height, $"{what} by round, {name}",
            $"From {ReportFormat.Value(mean[0].Value)} in round {mean[0].Round} to {ReportFormat.Value(mean[^1].Value)} in round "
                + $"{mean[^1].Round}, mean over {ReportFormat.Count(seeds.Length, "seed")}.", content);
    }
}
