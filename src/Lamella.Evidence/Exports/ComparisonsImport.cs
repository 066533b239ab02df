namespace Lamella.Evidence;

/// <summary>Reads a study's figures from the rows of a finished folder.</summary>
internal static class ComparisonsImport
{
    /// <summary>The files in which releases up to 0.6.0 repeated the rows. Those up to 0.3.0 have no findings beside them.</summary>
    public const string FileName = ResultModels.ComparisonsName, TableName = "comparisons.csv";

    /// <exception cref="LamellaException">A row has an unknown scope.</exception>
    public static ModelFigures Read(StudyComparisons file) => new(file.Study, file.ProtocolSha256, file.Metric)
    {
        Arms = [.. file.Summaries.Select(Read)],
        Differences = [.. file.Comparisons.Select(Read)],
        Shortcuts = file.Shortcuts?.Select(Read).ToImmutableArray(),
        Model = file.Model,
        Models = [.. (file.Models ?? []).Select(Read)],
        SlideEffect = file.SlideEffect,
        SlideSlope = file.SlideSlope is null ? null : Read(file.SlideSlope),
        LeakWarning = file.Warning,
    };

    /// <summary>Reads the main figures and the verdict of a results folder that has no findings.</summary>
    public static ReportFindings ReadFindings(string folder, StudyProtocol protocol)
    {
        var all = Read(ResultsFile.Read<StudyComparisons>(Path.Combine(folder, FileName)));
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

    private static ArmFigure Read(ArmSummary row) => new(RowNames.ReadArm(row.Arm, row.Strategy), RowNames.ReadScope(row.Scope))
    {
        Value = row.Mean,
        Low = row.Low,
        High = row.High,
        Level = row.Level,
        Seeds = row.Seeds,
        SeedDeviation = row.Sd,
        Patients = row.N,
        Hospitals = row.Sites,
        Withheld = row.Withheld,
    };

    private static ArmDifference Read(ArmComparison row)
    {
        var rival = RowNames.ReadArm(row.Against == StudyComparisons.OwnModel ? row.Arm : row.Against, strategy: null);
        return new ArmDifference(row.Strategy, rival, RowNames.ReadScope(row.Scope ?? ScopeNames.Pooled))
        {
            Value = row.Mean,
            Low = row.Low,
            High = row.High,
            Level = row.Level,
            PerSeed = row.PerSeed,
            SeedDeviation = row.Sd,
            Patients = row.N,
            Hospitals = row.Sites,
            Verdict = row.Verdict,
            Detectable = row.Detectable,
            IsUnfinished = row.IsUnfinished is true,
            IsOverfitted = row.IsOverfitted is true,
            IsAtChance = row.IsAtChance is true,
        };
    }

    private static ModelOverview Read(ModelResult row)
    {
        ArmSummary?[] figures = [row.Overall, row.Within, .. row.HeldOut ?? []];
        return new ModelOverview(row.Name, row.Description, row.IsPrimary, row.ValidationLoss)
        {
            Main = row.Federated is null ? null : Read(row.Federated),
            Figures = [.. figures.OfType<ArmSummary>().Select(Read)],
            OverOwn = row.OverOwn is null ? null : Read(row.OverOwn),
            OverClinical = row.OverClinical is null ? null : Read(row.OverClinical),
        };
    }
}
