namespace Lamella.Evidence;

/// <summary>The figures of a study's models, by group of patients. The report's table and plot, and the terminal, all show these.</summary>
internal sealed class ModelTable
{
    public ModelTable(ReportView view)
    {
        Rows = [.. view.Figures.Models.Select(model => new Row(model.Name, model.Description, model.Find) { Overview = model })];
        var name = view.Setting.ModelName.ToLowerInvariant();
        if (Rows.Count == 0)
            Rows.Add(new Row(name, ModelWords.Describe(view.Protocol), view.FindMain) { IsOnly = true });
        if (view.Figures.Models.IsEmpty)
            AddInput(view.Findings, FigureKind.ClinicalModel, "clinical data alone");
        AddInput(view.Findings, FigureKind.SlidesAlone, "slides alone");

        bool IsShown(PatientScope scope) => scope == PatientScope.Overall || Rows.Exists(row => row.Find(scope) is not null);
        Scopes = GroupWords.ListScopes(view.Protocol).FindAll(named => IsShown(named.Scope));
    }

    public List<Row> Rows { get; }

    public List<(PatientScope Scope, string Name)> Scopes { get; }

    public static (string Value, string? Range) Show(ArmFigure? arm)
    {
        if (arm?.Withheld is not null)
            return ("withheld", null);
        return (ReportFormat.Value(arm?.Value), arm?.Low is null ? null : ReportFormat.RangeInTable(arm.Low, arm.High, arm.Level));
    }

    public static (string Value, string? Range) Show(ArmDifference? difference)
    {
        var range = ReportFormat.RangeInTable(difference?.Low, difference?.High, difference?.Level, signed: true);
        return (ReportFormat.Difference(difference?.Value), difference?.Low is null ? null : range);
    }

    /// <summary>Adds the small regression on one input that a local study has.</summary>
    private void AddInput(ReportFindings findings, FigureKind kind, string name)
    {
        ArmFigure? Find(PatientScope scope)
        {
            var figure = findings.Groups.FirstOrDefault(group => PatientScope.Of(group.Group) == scope)?.Figures.Find(kind);
            return figure is null ? null : new ArmFigure(default, scope) { Value = figure.Value, Low = figure.Low, High = figure.High };
        }

        if (findings.Figures.Find(kind) is not null)
            Rows.Add(new Row(name, $"regression on the {name}", Find));
    }

    internal sealed record Row(string Name, string Description, Func<PatientScope, ArmFigure?> Find)
    {
        /// <summary>Gets the model, if it is one of several and so has a report of its own.</summary>
        public ModelOverview? Overview { get; init; }

        /// <summary>Gets whether it is the model of a study with one.</summary>
        public bool IsOnly { get; init; }

        public string Mark => Overview is { IsPrimary: true } ? " (primary)" : "";
    }
}
