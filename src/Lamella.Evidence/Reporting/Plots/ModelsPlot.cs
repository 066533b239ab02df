namespace Lamella.Evidence;

/// <summary>Plots each model's figure over all patients and within hospitals.</summary>
internal static class ModelsPlot
{
    private const double RowHeight = 22, Gap = 12;

    public static XElement? Build(ReportView view)
    {
        var models = ListModels(view).Where(model => model.Figures.Length > 0).ToList();
        if (models.Count == 0)
            return null;

        var wide = Draw(view, "models", models, width: 720, left: 190, right: 545, above: 0);
        var narrow = Draw(view, "models-narrow", models, width: 350, left: 16, right: 334, above: 15);
        var title = $"{view.MetricName} of {(models.Count > 1 ? "each" : "the")} {view.Setting.Federated}model.";
        var legend = " Lines: 95 % intervals.";
        if (models.SelectMany(model => model.Figures).Max(figure => figure.Level) is { } level)
            legend += $" * {ReportFormat.Level(level)} interval: allowing for the choice of a model, this figure may be chance.";
        if (models.Count > 1)
            legend += " All models were tested on the same patients, so their differences are more certain than the lines suggest.";
        return Figure(Svg.FitScreen(wide, narrow), El("b", title), legend);
    }

    private static IEnumerable<Model> ListModels(ReportView view)
    {
        var scopes = GroupWords.ListScopes(view.Protocol);
        var shown = scopes.Select(scope => view.FindMain(scope.Scope));
        if (view.Figures.Models.IsEmpty)
            yield return new Model(ModelWords.Describe(view.Protocol), [.. shown.OfType<ArmFigure>()]);
        foreach (var model in view.Figures.Models)
        {
            var name = model.IsPrimary ? $"{model.Description} (primary)" : model.Description;
            var figures = scopes.Select(scope => model.Find(scope.Scope));
            yield return new Model(name, [.. figures.OfType<ArmFigure>()]);
        }
    }

    /// <param name="above">How far the texts of a row stand above its line; 0 for beside it.</param>
    private static XElement Draw(ReportView view, string id, List<Model> models, double width, double left, double right, double above)
    {
        var chance = ReportFormat.Chance(view.Metric);
        var axis = Axis.Around([chance, .. models.SelectMany(m => m.Figures).SelectMany(f => new[] { f.Low!.Value, f.High!.Value })],
            left, right, floor: view.MetricRange.Floor, ceiling: view.MetricRange.Ceiling);
        var rows = new List<XElement>();
        var y = 14.0;
        foreach (var (name, figures) in models)
        {
            rows.Add(Svg.Text(0, y, char.ToUpperInvariant(name[0]) + name[1..], "strong"));
            rows[^1].SetAttributeValue("style", above > 0 ? "font-size:10.5px" : null);
            foreach (var figure in figures)
            {
                y += RowHeight + above;
                var kind = GetStyle(figure.Scope);
                var line = y - 4;
                rows.AddRange([
                    Svg.Line(axis[chance], line - (above > 0 ? 6 : RowHeight / 2), axis[chance], line + (RowHeight / 2), "chance"),
                    Svg.Text(above > 0 ? 0 : 14, y - above, NameOf(view, figure)),
                    Svg.Line(axis[figure.Low!.Value], line, axis[figure.High!.Value], line, "interval " + kind),
                    Svg.Mark(kind, axis[figure.Value!.Value], line),
                    Svg.Text(width, y - above, Show(figure), "number", "end")]);
            }

            y += RowHeight + Gap;
        }

        y -= RowHeight;
        return Svg.Plot(id, width, y + 42, $"{view.MetricName} of the {view.Setting.Federated}models",
            string.Join(" ", models.Select(m =>
                $"{m.Name}: {string.Join("; ", m.Figures.Select(f => $"{NameOf(view, f)} {Show(f)}"))}.")),
            rows, Svg.Line(left, y, right, y, "axis"),
            axis.Ticks.SelectMany(t =>
                new[] { Svg.Line(axis[t], y, axis[t], y + 5, "axis"), Svg.Text(axis[t], y + 19, axis.Label(t), "small", "middle") }),
            Svg.Text((left + right) / 2, y + 37, $"{view.MetricName} (dotted: chance)", "small", "middle"));
    }

    private static string GetStyle(PatientScope scope) => scope.Kind switch
    {
        FigureKind.Overall => "federated",
        FigureKind.WithinHospitals => "pooled",
        _ => "ensemble",
    };

    private static string NameOf(ReportView view, ArmFigure figure) =>
        ReportFormat.Capital(GroupWords.ListScopes(view.Protocol).First(scope => scope.Scope == figure.Scope).Name);

    private static string Show(ArmFigure figure)
    {
        var mark = figure.Level is null ? "" : "*";
        return $"{ReportFormat.Value(figure.Value)} ({ReportFormat.Range(figure.Low, figure.High)}){mark}";
    }

    private sealed record Model(string Name, ArmFigure[] Figures);
}
