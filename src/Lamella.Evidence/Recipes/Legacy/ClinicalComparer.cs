namespace Lamella.Evidence;

/// <summary>Compares a model that reads slides with the one on clinical variables, in a study without masked totals.</summary>
internal static class ClinicalComparer
{
    /// <summary>Gets the mean of the hospitals' differences; null if no hospital has one.</summary>
    public static ArmDifference? Compare(ModelReport model, ModelReport clinical)
    {
        var report = model.Report;
        var protocol = report.Protocol;
        var hospitals = report.Source == FigureSource.Predictions ? [.. Measure(report, clinical.Report)] : model.SignedOverClinical;
        if (hospitals.Count == 0)
            return null;

        var mean = MeanDifference.Of([.. hospitals.Select(hospital => hospital.Difference)]);
        var interval = mean.IntervalFor(protocol.Task);
        var seeds = protocol.Seeds.Select(protocol.Split.RepetitionOf).Distinct().Order();
        var perSeed = seeds.Select((seed, i) => new SeedDifference(seed, hospitals.Average(h => h.Difference.PerSeed[i]))).ToList();
        var difference = new ArmDifference(model.Name, new ArmId(ArmKind.ClinicalModel), PatientScope.MeanOfHospitals)
        {
            Hospitals = mean.Sites,
            Value = mean.Mean,
            SeedDeviation = Spread.Of(perSeed.Select(seed => seed.Difference)).Deviation,
            Low = interval?.Low,
            High = interval?.High,
            Level = mean.UnusualLevel,
            Verdict = mean.Decide(margin: null),
            Detectable = mean.Detectable,
            Patients = hospitals.Sum(hospital => hospital.Patients),
            PerSeed = [.. perSeed],
        };

        // More training could only help the model that is behind.
        var behind = difference.Verdict == VerdictKind.Better ? clinical : model;
        var isAtChance = ChanceCheck.IsAtChance(protocol, report.Results, report.Figures, model.Name);
        return VerdictRule.ApplyExceptions(difference, isUnfinished: !behind.HasConverged, isAtChance);
    }

    /// <summary>Computes from a simulation's predictions what each hospital would sign.</summary>
    private static IEnumerable<(int Patients, SiteDifference Difference)> Measure(ReportModel model, ReportModel clinical)
    {
        var comparer = new ArmComparer(model.Protocol, model.Predictions);
        foreach (var site in model.Sites.Where(site => model.Protocol.MainSites.Contains(site.Site)))
        {
            var compared = comparer.CompareAt(site, ListFederated(model), ListFederated(clinical), SiteDifference.OfDifferentInputs);
            if (compared?.Difference is not null)
                yield return (compared.Patients, compared.Difference);
        }
    }

    private static PredictionTable[] ListFederated(ReportModel report) =>
        [.. report.Predictions.Where(table => table.Arm == ArmNames.Federated)];
}
