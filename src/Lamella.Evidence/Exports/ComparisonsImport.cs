namespace Lamella.Evidence;

/// <summary>Reads the figures of results that have no findings.</summary>
internal static class ComparisonsImport
{
    /// <summary>The files in which releases up to 0.6.0 repeated the rows. Those up to 0.3.0 have no findings beside them.</summary>
    public const string FileName = ResultModels.ComparisonsName, TableName = "comparisons.csv";

    /// <summary>Reads the main figures and the verdict of a results folder that has no findings.</summary>
    public static ReportFindings ReadFindings(string folder, StudyProtocol protocol)
    {
        var all = ResultsFile.Read<ModelFigures>(Path.Combine(folder, FileName));
        var model = all.Model ?? protocol.Strategies[0].Name;
        var figures = all.Arms.Where(figure => figure.Arm == ArmId.Federated(model)).Select(ToFinding).ToList();
        if (!figures.Exists(figure => figure.Kind == FigureKind.Overall))
            figures.Add(new ReportedFigure(FigureKind.Overall, Method: "") { Absence = "The study has no figure over all patients." });

        var verdict = VerdictText.GetKind(all.OverOwn);
        return new ReportFindings
        {
            Model = model,
            Figures = [.. figures],
            Accuracy = null,
            Together = new ReportAnswer(VerdictText.Question, VerdictText.GetHeadline(verdict), Sentences: [], verdict),
            Slides = null,
            Warnings = all.LeakWarning is null ? [] : [new ReportWarning(WarningKind.Leak, all.LeakWarning)],
            AllFigures = all,
        };
    }

    private static ReportedFigure ToFinding(ArmFigure figure) => new(figure.Scope.Kind, Method: "")
    {
        Value = figure.Value,
        Low = figure.Low,
        High = figure.High,
        Level = figure.Low is null ? null : figure.Level ?? ReportFormat.UsualLevel,
        Patients = figure.Patients,
        Hospitals = figure.Hospitals ?? 0,
        Sites = figure.Scope.Site is { } site ? [site.Value] : null,
        Absence = figure.Value is null ? "The result is withheld or undefined." : null,
    };
}
