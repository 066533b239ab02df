namespace Lamella.Evidence;

/// <summary>Plots validation and training loss by round, with one panel per arm and the same axes in each row.</summary>
internal static class LearningSection
{
    private const double Width = 236, Left = 40, Right = 222, Top = 26, Bottom = 138;
    private const int MaxTitle = 30;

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
            .Select(g => new PlotPoint(g.Key, g.Average(p => value(p)!.Value))).ToArray();
        var seeds = points.GroupBy(p => p.Seed).ToArray();
        var kind = ReportView.Kind(arm);
        var frame = new PlotFrame(x, y, "round", Svg.Shorten(name, MaxTitle));
        var single = seeds.Select(seed => frame.DrawLine(seed.Select(p => new PlotPoint(p.Round, value(p)!.Value)), $"thin {kind}"));
        XElement[] content = [.. frame.DrawGrid(), .. seeds.Length > 1 ? single : [], frame.DrawLine(mean, kind)];
        return Svg.Plot(
            id, Width, frame.Height, $"{what} by round, {name}",
            $"From {ReportFormat.Value(mean[0].Y)} in round {mean[0].X} to {ReportFormat.Value(mean[^1].Y)} in round "
                + $"{mean[^1].X}, mean over {ReportFormat.Count(seeds.Length, "seed")}.", content);
    }
}
