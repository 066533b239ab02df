namespace Lamella.Evidence;

/// <summary>Shows the models of a study side by side.</summary>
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

    public static XElement Build(ReportView view) => Section(
        "arms",
        GetHeading(view),
        BuildTable(view),
        view.IsOneCohort ? null : BaselineText.Describe(view).Select(sentence => El("p", sentence)));

    public static string GetHeading(ReportView view) =>
        view.IsOneCohort || view.Setting.IsTest ? "Results of the model" : "Results of each way of training";

    /// <summary>Plots each model's figure for each group of patients; null if none has any.</summary>
    public static XElement? BuildPlot(ReportView view)
    {
        var table = new ModelTable(view);
        var models = new List<ForestGroup>();
        foreach (var model in table.Rows)
        {
            var known = table.Scopes.Where(named => model.Find(named.Scope) is not null);
            var rows = known.Select(named =>
                ForestRow.Of(ReportFormat.Capital(named.Name), model.Find(named.Scope)!) with { Kind = GetStyle(named.Scope) });
            models.Add(new ForestGroup(ReportFormat.Capital(model.Description + model.Mark), [.. rows]));
        }

        models.RemoveAll(model => model.Rows.Count == 0);
        if (models.Count == 0)
            return null;

        const string Paired = " All models were tested on the same patients, so their differences are more certain than the lines suggest.";
        var title = $"{view.MetricName} of {(models.Count > 1 ? "each" : "the")} {view.Setting.Federated}model";
        var legend = " Lines: 95 % intervals." + (models.Count > 1 ? Paired : "");
        return Figure(ForestPlot.OfMetric(view).Draw("models", title, models), El("b", $"{title}."), legend);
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
        return $"Models with slides were compared with the {view.Setting.Manner} model on clinical data alone, by the same paired "
            + $"analysis as with the hospitals\u2019 own models.{centring}";
    }

    private static ModelOverview FindPrimary(ReportView view) => view.Figures.Models.Single(model => model.IsPrimary);

    private static string GetStyle(PatientScope scope) => scope.Kind switch
    {
        FigureKind.Overall => "federated",
        FigureKind.WithinHospitals => "pooled",
        _ => "ensemble",
    };

    private static XElement BuildTable(ReportView view)
    {
        ArmDifference? FindOverOwn(ModelTable.Row row) => row.IsOnly ? view.Figures.OverOwn : row.Overview?.OverOwn;
        var table = new ModelTable(view);
        var columns = table.Scopes.ConvertAll(named => new Column(named.Name, row => ModelTable.Show(row.Find(named.Scope))));
        if (view.Figures.OverOwn is not null)
            columns.Add(new("minus own models", row => ModelTable.Show(FindOverOwn(row))));
        if (view.Figures.Models.Any(model => model.OverClinical is not null))
            columns.Add(new("minus clinical", row => ModelTable.Show(row.Overview?.OverClinical)));

        var caption = $"{view.MetricName} with 95 % intervals.";
        if (columns.Count > table.Scopes.Count)
            caption += $" Differences are about the {GroupWords.Development.Name}{view.Setting.Within}.";
        if (!view.Figures.Models.IsEmpty)
            caption += " Each name leads to that model\u2019s report. The best of several figures tends to overstate its model.";

        object[] Name(ModelTable.Row row) =>
            [row.Overview is null ? row.Name : BuildLink(view, row.Overview), row.Mark, El("span", Class("sub"), row.Description)];
        var rows = table.Rows.Select(row => (object?[])[Name(row), .. columns.Select(column => BuildCell(column.Show(row)))]);
        return Table(caption, columns.Select(column => ReportFormat.Capital(column.Head)).Prepend("Model"), rows);
    }

    private static XElement BuildCell((string Value, string? Range) figure) =>
        El("td", El("b", figure.Value), figure.Range is null ? null : El("span", Class("sub"), figure.Range));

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

    private static XElement BuildLink(ReportView view, ModelOverview model)
    {
        var folder = view.Course.IsInModelFolder ? ".." : StudyFiles.ByModelName;
        var report = view.HasPublicTwin ? FileAudiences.MembersReport : ReportWriter.FileName;
        return El("a", At("href", $"{folder}/{model.Name}/{report}"), model.Name);
    }

    private sealed record Column(string Head, Func<ModelTable.Row, (string Value, string? Range)> Show);
}
