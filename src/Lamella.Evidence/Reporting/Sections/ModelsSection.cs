namespace Lamella.Evidence;

/// <summary>Shows the models of a study with several side by side. In a study with one, each part is null.</summary>
internal static class ModelsSection
{
    /// <summary>Says so if the page is not about the primary model.</summary>
    public static XElement? BuildSubject(ReportView view)
    {
        var shown = view.Figures.ShownModel;
        if (shown is null || shown.IsPrimary)
            return null;

        var notice = $"This page is about the {shown.Description}. The study is answered by its primary model, ";
        return El("p", Class("notice"), notice, BuildLink(view, FindPrimary(view)), ".");
    }

    /// <summary>Plots each model's figure for each group of patients; null if none has any.</summary>
    public static XElement? BuildPlot(ReportView view)
    {
        ForestGroup Describe(string name, Func<PatientScope, ArmFigure?> find)
        {
            var rows = new List<ForestRow>();
            foreach (var (scope, patients) in GroupWords.ListScopes(view.Protocol))
            {
                var kind = scope.Kind switch { FigureKind.Overall => "federated", FigureKind.WithinHospitals => "pooled", _ => "ensemble" };
                if (find(scope) is { } figure)
                    rows.Add(ForestRow.Of(ReportFormat.Capital(patients), figure) with { Kind = kind });
            }

            return new ForestGroup(ReportFormat.Capital(name), rows);
        }

        var models = view.Figures.Models.Select(model => Describe(model.Description + (model.IsPrimary ? " (primary)" : ""), model.Find))
            .DefaultIfEmpty(Describe(ModelWords.Describe(view.Protocol), view.FindMain))
            .Where(model => model.Rows.Count > 0)
            .ToList();
        if (models.Count == 0)
            return null;

        var title = $"{view.MetricName} of {(models.Count > 1 ? "each" : "the")} {view.Setting.Federated}model";
        var paired = models.Count > 1 ? " All models were tested on the same patients, so their differences are more certain than the lines suggest." : "";
        return Figure(ForestPlot.OfMetric(view).Draw("models", title, models), El("b", $"{title}."), $" Lines: 95 % intervals.{paired}");
    }

    public static XElement? BuildTable(ReportView view)
    {
        var models = view.Figures.Models;
        if (models.IsEmpty)
            return null;

        var columns = ModelColumn.List(models, view.Protocol);
        var all = $"All {view.Setting.Federated}models";
        var caption = $"{all}, on the same test patients ({view.MetricName}, with 95 % intervals). Each name leads to that model\u2019s report. "
            + "The best of several figures tends to overstate its model.";
        var heads = columns.Select(column => ReportFormat.Capital(column.Head)).Prepend("Model");
        return Table(caption, heads, models.Select(model => BuildRow(view, model, columns)));
    }

    /// <summary>Describes the comparison of models for a paper; null without a model on the clinical data alone.</summary>
    public static XElement? BuildMethods(ReportView view) =>
        view.Figures.Models.Any(model => model.OverClinical is not null) ? El("p", DescribeClinicalComparison(view)) : null;

    public static string DescribePrimary(ReportView view) =>
        $"All were tested on the same patients. The primary model is the {FindPrimary(view).Description}. {DescribeChoice(view)}";

    private static string DescribeClinicalComparison(ReportView view)
    {
        if (!view.Setting.IsJoint)
            return "Models with slides were compared with the model on clinical data alone, by their paired difference.";

        var centring = view.Protocol.Task is RegressionTask ? " Each hospital first removed each model\u2019s mean error there." : "";
        return "Models with slides were compared with the federated model on clinical data alone, by the same paired analysis as with "
            + $"the hospitals\u2019 own models.{centring}";
    }

    private static ModelOverview FindPrimary(ReportView view) => view.Figures.Models.Single(model => model.IsPrimary);

    private static object?[] BuildRow(ReportView view, ModelOverview model, List<ModelColumn> columns)
    {
        object?[] name = [BuildLink(view, model), model.IsPrimary ? " (primary)" : null, BuildSecondLine(model.Description)];
        return [name, .. columns.Select(column => BuildCell(model, column))];
    }

    private static XElement BuildCell(ModelOverview model, ModelColumn column)
    {
        var (value, range) = column.Of(model);
        return El("td", El("b", value), BuildSecondLine(range));
    }

    private static XElement? BuildSecondLine(string? text) => text is null ? null : El("span", Class("sub"), text);

    private static string DescribeChoice(ReportView view)
    {
        if (!view.Study.ChoosesPrimary())
            return $"The protocol names it.{TimingText.Note(view, StudyPart.PrimaryModel)}";
        if (view.Study.ChoosesByResult())
        {
            return $"It was chosen after the results, as the model on slides with the best {view.MetricName} among the training "
                + "patients, which flatters that figure. Verdicts allow for this choice by wider intervals.";
        }

        if (view.Figures.Models.Any(model => model.ValidationLoss is null))
            return "This choice is provisional: not every model has finished, so validation patients could not compare them all.";

        var losses = string.Join(", ", view.Figures.Models.Select(model => $"{model.Name} {ReportFormat.Value(model.ValidationLoss)}"));
        return "It was chosen on validation patients, who were never tested. Among the models that read slides, a more complex one had to "
            + $"lower their loss by {100 * StudyModels.MinGain:0} % ({losses}).";
    }

    private static XElement BuildLink(ReportView view, ModelOverview model) =>
        El("a", At("href", $"{(view.Course.IsInModelFolder ? ".." : StudyFiles.ByModelName)}/{model.Name}/{ReportWriter.FileName}"), model.Name);
}
