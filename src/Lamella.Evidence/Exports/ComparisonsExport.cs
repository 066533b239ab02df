using System.Diagnostics.CodeAnalysis;

namespace Lamella.Evidence;

/// <summary>Writes a study's figures as the rows of <c>findings.json</c> and <c>summary.csv</c>.</summary>
internal static class ComparisonsExport
{
    public static StudyComparisons ToFile(ModelFigures figures)
    {
        ImmutableArray<ArmComparison> differences = [.. figures.Differences.Select(difference => ToRow(difference))];
        return new StudyComparisons(figures.Study, figures.ProtocolSha256, figures.Metric, ListSummaries(figures), differences)
        {
            Shortcuts = figures.Shortcuts?.Select(figure => ToRow(figure)).ToImmutableArray(),
            Model = figures.Model,
            Models = figures.Models.IsEmpty ? null : [.. figures.Models.Select(ToRow)],
            SlideEffect = figures.SlideEffect,
            SlideSlope = ToRow(figures.SlideSlope),
            Warning = figures.LeakWarning,
        };
    }

    public static ImmutableArray<ArmSummary> ListSummaries(ModelFigures figures) =>
        [.. figures.Arms.Select(figure => ToRow(CopyIfOneModel(figures, figure)))];

    [return: NotNullIfNotNull(nameof(figure))]
    private static ArmSummary? ToRow(ArmFigure? figure)
    {
        if (figure is null)
            return null;

        return new ArmSummary(RowNames.Of(figure.Arm), figure.Arm.Strategy, RowNames.Of(figure.Scope), figure.Value, figure.SeedDeviation,
            figure.Low, figure.High, figure.Seeds, figure.Patients, figure.Withheld, figure.Hospitals)
        {
            Level = figure.Level,
        };
    }

    [return: NotNullIfNotNull(nameof(difference))]
    private static ArmComparison? ToRow(ArmDifference? difference)
    {
        if (difference is null)
            return null;

        var rival = RowNames.Of(difference.Rival);
        return new ArmComparison
        {
            Strategy = difference.Strategy,
            Against = difference.IsFromOwnModel ? StudyComparisons.OwnModel : rival,
            Arm = difference.Rival.Kind == ArmKind.ClinicalModel ? ArmNames.Federated : rival,
            Scope = NameScope(difference.Scope),
            Sites = difference.Hospitals,
            Mean = difference.Value,
            Sd = difference.SeedDeviation,
            Low = difference.Low,
            High = difference.High,
            Level = difference.Level,
            Verdict = difference.Verdict,
            IsUnfinished = ToMark(difference.IsUnfinished),
            IsOverfitted = ToMark(difference.IsOverfitted),
            IsAtChance = ToMark(difference.IsAtChance),
            Detectable = difference.Detectable,
            N = difference.Patients,
            PerSeed = difference.PerSeed,
        };
    }

    private static ModelResult ToRow(ModelOverview model)
    {
        var heldOut = GroupWords.HeldOut.Select(group => ToRow(model.Find(group.Scope))).OfType<ArmSummary>().ToImmutableArray();
        return new ModelResult(model.Name, model.Description, model.IsPrimary, model.ValidationLoss, ToRow(model.Main),
            ToRow(model.OverOwn), ToRow(model.OverClinical))
        {
            Overall = ToRow(model.Find(PatientScope.Overall)),
            Within = ToRow(model.Find(PatientScope.WithinHospitals)),
            HeldOut = heldOut.IsEmpty ? null : heldOut,
        };
    }

    /// <summary>The files of a local study have a row for each arm and for its hospital, which all repeat one figure.</summary>
    private static ArmFigure CopyIfOneModel(ModelFigures figures, ArmFigure figure)
    {
        if (figures.OfEveryArm is not { } only || figure.Scope == PatientScope.TestSet)
            return figure;
        return only with { Arm = figure.Arm, Scope = figure.Scope };
    }

    /// <summary>A difference within hospitals is weighted, but programs find the study's answer under the name of the plain mean.</summary>
    private static string? NameScope(PatientScope scope) => scope.Kind switch
    {
        FigureKind.Overall => null,
        FigureKind.WithinHospitals => ScopeNames.MeanOfSites,
        _ => RowNames.Of(scope),
    };

    private static bool? ToMark(bool isSet) => isSet ? true : null;
}
