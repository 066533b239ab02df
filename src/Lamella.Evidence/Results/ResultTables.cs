namespace Lamella.Evidence;

/// <summary>Writes the figures of models and arms as tables for a terminal.</summary>
internal sealed class ResultTables(TerminalTable terminal)
{
    /// <summary>The most hospitals whose own models each get a row.</summary>
    private const int MaxListed = 6;

    /// <summary>Writes each model's figures from the totals.</summary>
    public void WriteTotals(StudyProtocol protocol, ReportFindings findings)
    {
        var study = findings.Comparisons;
        ArmSummary? Find(string scope) => study.FindSummary(ArmNames.Federated, findings.Model, scope);
        bool IsShown(string scope) => scope == ScopeNames.Pooled || Find(scope) is not null;

        var columns = GroupWords.ListScopes(protocol).Where(column => IsShown(column.Scope)).Take(TerminalTable.MaxCells).ToList();
        terminal.WriteRow(NameMetric(study), columns.Select(column => column.Name));
        var onlyModel = protocol.IsEvaluation ? "finished model" : protocol.Setting.Label.ToLowerInvariant();
        if (study.Models is null)
            terminal.WriteRow(onlyModel, columns.Select(column => Show(Find(column.Scope))));
        foreach (var model in study.Models ?? [])
            terminal.WriteRow(NameModel(model), columns.Select(column => Show(model.FindSummary(column.Scope))));
        terminal.WriteRow("level of the intervals", columns.Select(column => ListLevels(column.Scope)));

        // Where the models differ in level, each has its own, in the order of the rows.
        string ListLevels(string scope)
        {
            var summaries = study.Models?.Select(model => model.FindSummary(scope)) ?? [Find(scope)];
            var levels = summaries.Select(summary => ReportFormat.Level(summary?.Level)).ToList();
            return levels.Distinct().Count() == 1 ? levels[0] : string.Join(", ", levels);
        }
    }

    /// <summary>Writes the models of a study without totals, and then the arms of the primary one.</summary>
    public void WriteModels(StudyProtocol protocol, StudyComparisons study)
    {
        if (study.Models is { } models)
        {
            // Of four columns, the line has no room for the mean over hospitals; the primary model's follows in the next table.
            var columns = ModelColumn.List(models, protocol);
            if (columns.Count > TerminalTable.MaxCells)
                columns.RemoveAt(1);

            terminal.WriteRow("model", columns.Select(column => column.Head));
            foreach (var model in models)
                terminal.WriteRow(NameModel(model), columns.Select(column => TerminalTable.Format(column.Of(model))));
            terminal.WriteLine();
            terminal.WriteLine($"The {study.FindShownModel()!.Description}:");
        }

        WriteArms([("mean (interval)", study)], protocol.MainSites.Length);
    }

    /// <summary>Writes a row for each arm, and a column for each study.</summary>
    /// <param name="hospitals">The hospitals that could be in a mean; 0 if unknown.</param>
    public void WriteArms((string Name, StudyComparisons Study)[] studies, int hospitals = 0)
    {
        var columns = studies.Select(column => ListArms(column.Study)).ToList();
        terminal.WriteRow(NameMetric(studies[0].Study), studies.Select(column => column.Name));

        var all = columns.SelectMany(arms => arms).ToList();
        var listed = all.Where(arm => hospitals <= MaxListed || ArmNames.SiteOf(arm.Arm) is null);
        foreach (var row in listed.DistinctBy(arm => (arm.Arm, arm.Strategy)).OrderBy(arm => ArmNames.OrderOf(arm.Arm)))
        {
            var cells = columns.Select(arms => arms.Find(arm => arm.Arm == row.Arm && arm.Strategy == row.Strategy));
            terminal.WriteRow(NameArm(row), cells.Select(Show));
        }

        terminal.WriteRow("seeds", columns.Select(arms => $"{arms.Select(arm => arm.Seeds).DefaultIfEmpty().Max()}"));
        if (all.Exists(arm => arm.Sites is not null))
        {
            var counts = columns.Select(arms => arms.Max(arm => arm.Sites));
            terminal.WriteRow("hospitals in the mean", counts.Select(count => count < hospitals ? $"{count} of {hospitals}" : $"{count}"));
        }

        terminal.WriteRow("test patients", columns.Select(arms => $"{arms.Select(arm => arm.N).DefaultIfEmpty().Max()}"));
        var differences = studies.Select(column => column.Study.FindOverOwn()).ToList();
        if (differences.Exists(difference => difference is not null))
            terminal.WriteRow("federated - own models", differences.Select(ModelColumn.Show).Select(TerminalTable.Format));
    }

    /// <summary>Gets the arms as means over hospitals; with totals, or where only one trains, on all test patients.</summary>
    private static List<ArmSummary> ListArms(StudyComparisons study)
    {
        var hasMeans = study.FindSource() != FigureSource.Totals && study.Summaries.Any(arm => arm.Scope == ScopeNames.MeanOfSites);
        var scope = hasMeans ? ScopeNames.MeanOfSites : ScopeNames.Pooled;
        return [.. study.Summaries.Where(arm => arm.Scope == scope)];
    }

    private static string NameMetric(StudyComparisons study) => ReportFormat.Metric(study.Metric).Replace("\u00B2", "2");

    private static string NameModel(ModelResult model) => model.IsPrimary ? $"{model.Name} (primary)" : model.Name;

    private static string NameArm(ArmSummary arm)
    {
        if (arm.Strategy is not null)
            return $"{arm.Arm} ({arm.Strategy})";
        if (arm.Arm == ArmNames.OwnModels)
            return "own models";
        return ArmNames.SiteOf(arm.Arm) is { } site ? $"{site} alone" : arm.Arm;
    }

    private static string Show(ArmSummary? arm) => TerminalTable.Format(ModelColumn.Show(arm));
}
