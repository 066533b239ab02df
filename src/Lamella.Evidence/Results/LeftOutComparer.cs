namespace Lamella.Evidence;

/// <summary>Judges a pooled study's model at hospitals that were left out of its training in turn. It compares within hospitals.</summary>
/// <param name="folds">The predictions of each model for the hospitals that it lacked.</param>
/// <param name="ownModels">Those of each finished own model for all other training hospitals.</param>
internal sealed class LeftOutComparer(StudyProtocol protocol, List<PredictionTable> folds, List<PredictionTable> ownModels)
{
    private readonly List<PredictionRow> patients = [.. folds.SelectMany(fold => fold.Rows)];

    /// <summary>Each hospital's outcomes shape the scores at the others, as in any cross-validation.</summary>
    private double VarianceFactor => Estimate.GetVarianceFactor(protocol, PatientGroup.Development);

    public ModelFigures AddTo(ModelFigures figures) => figures with { LeftOut = Measure(), Elsewhere = figures.Elsewhere ?? Compare() };

    private ArmFigure? Measure()
    {
        var hospitals = patients.GroupBy(row => row.Site).Select(rows => (PredictionTable.Score([.. rows]), new List<ScoredPatients>()));
        var overall = PatientMetric.Measure(protocol.Task, PredictionTable.Score(patients));
        if (overall is null || PatientMetric.MeasureWithin(protocol.Task, hospitals) is not { } within)
            return null;

        var interval = (within with { VarianceFactor = VarianceFactor, ClassSizes = overall.ClassSizes }).GetMetricInterval();
        return new ArmFigure(ArmId.Federated(protocol.Strategies[0].Name), PatientScope.WithinHospitals)
        {
            Value = within.Value,
            Low = interval.Low,
            High = interval.High,
            Seeds = 1,
            Patients = patients.Count,
            Hospitals = patients.DistinctBy(row => row.Site).Count(),
        };
    }

    /// <summary>Subtracts the mean figure of those of the largest hospitals' own models that trained on none of a fold.</summary>
    private ArmDifference? Compare()
    {
        var bySize = ownModels.OrderByDescending(own => patients.Count(row => row.Site == own.ArmId.Site));
        var largest = bySize.Take(OwnModelRules.MaxModels).ToList();
        var hospitals = new List<(ScoredPatients Model, List<ScoredPatients> Rivals)>();
        foreach (var fold in folds)
        {
            var sites = fold.Rows.Select(row => row.Site).Distinct().ToList();
            var rivals = largest.FindAll(own => !sites.Contains(own.ArmId.Site!.Value));
            if (rivals.Count > 0)
                hospitals.AddRange(sites.Select(site => (Score(fold, site), rivals.ConvertAll(own => Score(own, site)))));
        }

        if (PatientMetric.MeasureWithin(protocol.Task, hospitals) is not { } difference)
            return null;
        var estimate = difference with { VarianceFactor = VarianceFactor };
        return OwnModelComparer.Judge(protocol, estimate, PatientScope.WithinHospitals, largest.Count);
    }

    private static ScoredPatients Score(PredictionTable table, SiteId site) => PredictionTable.Score(table.TestRows(ScopeNames.Site(site)));
}
