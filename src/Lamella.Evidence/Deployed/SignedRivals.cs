namespace Lamella.Evidence;

/// <summary>Reads what the hospitals have signed about each other's own models. Their gains are weighted by their patients.</summary>
/// <param name="model">The protocol of the run's model.</param>
internal sealed class SignedRivals(StudyProtocol model, RunState run)
{
    private IEnumerable<SiteId> External => model.Sites.Select(site => site.Id).Except(model.MainSites);

    public ModelFigures AddTo(ModelFigures figures)
    {
        if (run.OwnModelTests.IsEmpty)
            return figures;

        return figures with
        {
            Arms = [.. figures.Arms, .. ListCells()],
            Elsewhere = CompareElsewhere(),
            BetterRivals = OwnModelComparer.SelectBetterRivals(run.Run.Strategy, [.. ListComparisons()]),
        };
    }

    private IEnumerable<ArmFigure> ListCells() =>
        from tested in run.OwnModelTests.OrderBy(tested => tested.Site)
        from figure in tested.Figures
        let metric = figure.Metric
        where metric is not null
        select new ArmFigure(RowNames.ReadArm(figure.Arm, strategy: null), PatientScope.At(tested.Site))
        {
            Value = metric.Value,
            Low = metric.Low,
            High = metric.High,
            Seeds = 1,
            Patients = CountPatients(tested.Site),
        };

    private ArmDifference? CompareElsewhere()
    {
        if (!External.Any())
            return null;
        if (Combine(ArmNames.OwnModels, External) is not { } gain)
            return new ArmDifference(run.Run.Strategy, new ArmId(ArmKind.OwnModels)) { Scope = PatientScope.External };

        var signed = run.OwnModelTests.Where(tested => External.Contains(tested.Site) && !tested.Figures.IsEmpty).ToList();
        var models = signed.SelectMany(tested => tested.Figures, (_, figure) => ArmNames.SiteOf(figure.Arm)).OfType<string>().Distinct();
        var difference = OwnModelComparer.Judge(model, gain, PatientScope.External, models.Count());
        return difference with { Patients = signed.Sum(tested => CountPatients(tested.Site)) };
    }

    private IEnumerable<RivalComparison> ListComparisons()
    {
        foreach (var home in run.SentModels.Select(sent => sent.Site).Order())
        {
            yield return new(ArmId.OwnModel(home), PatientScope.At(home), Combine(ArmNames.Local(home), [home]));
            yield return new(ArmId.OwnModel(home), PatientScope.External, Combine(ArmNames.Local(home), External));
        }

        yield return new(new ArmId(ArmKind.Ensemble), PatientScope.Overall, Combine(ArmNames.Ensemble, model.MainSites));
        yield return new(new ArmId(ArmKind.Ensemble), PatientScope.External, Combine(ArmNames.Ensemble, External));
    }

    /// <summary>Gets the weighted mean of some hospitals' gains over a rival, which are independent; null if none has signed one.</summary>
    private Estimate? Combine(string arm, IEnumerable<SiteId> sites)
    {
        var parts = (from tested in run.OwnModelTests.IntersectBy(sites, tested => tested.Site)
                     from figure in tested.Figures
                     where figure.Arm == arm && figure.Gain is not null
                     select (Patients: (double)CountPatients(tested.Site), Gain: figure.Gain!)).ToList();
        if (parts.Count == 0)
            return null;

        var patients = parts.Sum(part => part.Patients);
        var value = parts.Sum(part => part.Patients / patients * part.Gain.Value);
        var variance = parts.Sum(part => Math.Pow(part.Patients / patients * part.Gain.Error, 2));
        return new Estimate(value, variance, NoiseVariance: 0);
    }

    private int CountPatients(SiteId site) => (int)run.ScoreOf(site, ArmNames.Federated)!.Patients;
}
