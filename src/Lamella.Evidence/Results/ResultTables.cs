namespace Lamella.Evidence;

/// <summary>Writes the figures of models and arms as tables for a terminal.</summary>
internal sealed class ResultTables(TerminalTable terminal)
{
    /// <summary>Writes each model's figures from the totals.</summary>
    public void WriteTotals(StudyProtocol protocol, ReportFindings findings)
    {
        var study = findings.AllFigures;
        ArmFigure? Find(PatientScope scope) => study.Find(ArmId.Federated(findings.Model), scope);
        bool IsShown(PatientScope scope) => scope == PatientScope.Overall || Find(scope) is not null;

        var columns = GroupWords.ListScopes(protocol).Where(column => IsShown(column.Scope)).Take(TerminalTable.MaxCells).ToList();
        terminal.WriteRow($"{NameMetric(study)} (95 % interval)", columns.Select(column => column.Name));
        void Add(string name, Func<PatientScope, ArmFigure?> find) => terminal.WriteRow(name, columns.Select(column => Show(find(column.Scope))));
        if (study.Models.IsEmpty)
            Add(protocol.Setting.ModelName.ToLowerInvariant(), Find);
        foreach (var model in study.Models)
            Add(NameModel(model), model.Find);
        if (study.Models.IsEmpty && findings.Figures.Find(FigureKind.ClinicalModel) is not null)
            Add("clinical data alone", scope => FindOfOneInput(findings, FigureKind.ClinicalModel, scope));
        if (findings.Figures.Find(FigureKind.SlidesAlone) is not null)
            Add("slides alone", scope => FindOfOneInput(findings, FigureKind.SlidesAlone, scope));
    }

    private static ArmFigure? FindOfOneInput(ReportFindings findings, FigureKind kind, PatientScope scope)
    {
        var group = findings.Groups.FirstOrDefault(one => PatientScope.Of(one.Group) == scope);
        if (group?.Figures.Find(kind) is not { } figure)
            return null;

        var arm = new ArmId(kind == FigureKind.SlidesAlone ? ArmKind.SlidesAlone : ArmKind.ClinicalModel);
        return new ArmFigure(arm, scope) { Value = figure.Value, Low = figure.Low, High = figure.High };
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
            terminal.WriteRow("federated - own models", differences.Select(ModelColumn.Show).Select(TerminalTable.Format));
    }

    /// <summary>Gets the arms on all test patients; in results that lack this figure, as means over hospitals.</summary>
    private static List<ArmFigure> ListArms(ModelFigures study)
    {
        var hasOverall = study.Arms.Any(arm => arm.Scope == PatientScope.Overall);
        var scope = hasOverall ? PatientScope.Overall : PatientScope.MeanOfHospitals;
        return [.. study.Arms.Where(arm => arm.Scope == scope)];
    }

    private static string NameMetric(ModelFigures study) => ReportFormat.Metric(study.Metric).Replace("\u00B2", "2");

    private static string NameModel(ModelOverview model) => model.IsPrimary ? $"{model.Name} (primary)" : model.Name;

    private static string NameArm(ArmId arm)
    {
        if (arm.Strategy is not null)
            return $"{RowNames.Of(arm)} ({arm.Strategy})";
        if (arm.Kind == ArmKind.OwnModels)
            return "own models";
        return arm.Site is { } site ? $"{site} alone" : RowNames.Of(arm);
    }

    private static string Show(ArmFigure? arm) => TerminalTable.Format(ModelColumn.Show(arm));
}
