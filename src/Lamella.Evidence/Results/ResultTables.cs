namespace Lamella.Evidence;

/// <summary>Writes the figures of models and arms as tables for a terminal.</summary>
internal sealed class ResultTables(TerminalTable terminal)
{
    /// <summary>Writes each model's figures from the totals.</summary>
    public void WriteTotals(ReportView view)
    {
        var table = new ModelTable(view);
        var scopes = table.Scopes.Take(TerminalTable.MaxCells).ToList();
        terminal.WriteRow($"{NameMetric(view.Figures)} (95 % interval)", scopes.Select(named => named.Name));
        foreach (var row in table.Rows)
            terminal.WriteRow(row.Name + row.Mark, scopes.Select(named => Show(row.Find(named.Scope))));

        var noises = scopes.ConvertAll(named => view.FindGroup(named.Scope.Kind)?.Totals.FigureNoise);
        if (noises.Exists(noise => noise is not null))
            terminal.WriteRow("noise (SD)", noises.Select(noise => $"{noise:0.000}"));
    }

    /// <summary>Writes a row for each arm, and a column for each study.</summary>
    public void WriteArms((string Name, ModelFigures Study)[] studies)
    {
        var columns = studies.Select(column => ListArms(column.Study)).ToList();
        terminal.WriteRow(NameMetric(studies[0].Study), studies.Select(column => column.Name));

        var all = columns.SelectMany(arms => arms).ToList();
        foreach (var row in all.DistinctBy(arm => arm.Arm).OrderBy(arm => arm.Arm.Order))
        {
            var cells = columns.Select(arms => arms.Find(arm => arm.Arm == row.Arm));
            terminal.WriteRow(NameArm(row.Arm), cells.Select(Show));
        }

        terminal.WriteRow("seeds", columns.Select(arms => $"{arms.Select(arm => arm.Seeds).DefaultIfEmpty().Max()}"));
        if (all.Exists(arm => arm.Hospitals is not null))
        {
            var counts = columns.Select(arms => arms.Max(arm => arm.Hospitals));
            terminal.WriteRow("hospitals in the mean", counts.Select(count => $"{count}"));
        }

        terminal.WriteRow("test patients", columns.Select(arms => $"{arms.Select(arm => arm.Patients).DefaultIfEmpty().Max()}"));
        var differences = studies.Select(column => column.Study.OverOwn).ToList();
        if (differences.Exists(difference => difference is not null))
            terminal.WriteRow("federated - own models", differences.Select(ModelTable.Show).Select(TerminalTable.Format));
    }

    /// <summary>Gets the arms on all test patients; in results that lack this figure, as means over hospitals.</summary>
    private static List<ArmFigure> ListArms(ModelFigures study)
    {
        var hasOverall = study.Arms.Any(arm => arm.Scope == PatientScope.Overall);
        var scope = hasOverall ? PatientScope.Overall : PatientScope.MeanOfHospitals;
        return [.. study.Arms.Where(arm => arm.Scope == scope)];
    }

    private static string NameMetric(ModelFigures study) => ReportFormat.Metric(study.Metric).Replace("\u00B2", "2");

    private static string NameArm(ArmId arm)
    {
        if (arm.Strategy is not null)
            return $"{RowNames.Of(arm)} ({arm.Strategy})";
        if (arm.Kind == ArmKind.OwnModels)
            return "own models";
        return arm.Site is { } site ? $"{site} alone" : RowNames.Of(arm);
    }

    private static string Show(ArmFigure? arm) => TerminalTable.Format(ModelTable.Show(arm));
}
