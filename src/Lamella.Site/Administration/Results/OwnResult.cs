namespace Lamella.Site;

/// <summary>Compares a federated model with the hospital's own on its test patients. Figures and intervals are means over runs.</summary>
/// <param name="Model">The name of the model, or of its strategy.</param>
/// <param name="Patients">The test patients of one run; of a split into folds, those of all folds.</param>
/// <param name="Alone">The figure of the hospital's own model; null if it has trained none.</param>
/// <param name="Withheld">Why the hospital has signed no figure; null if it has.</param>
internal sealed record OwnResult(string Model, int Runs, int Patients, ScoredMetric Federated, ScoredMetric? Alone, string? Withheld)
{
    /// <summary>Gets whether the figures are those of the cross-validation, in a study that also has a test set.</summary>
    public bool OmitsTestSet { get; init; }

    /// <summary>Lists the models that the hospital has tested, the primary one first.</summary>
    public static List<OwnResult> List(FinishedStudy study, SiteId site, JobFolder folder) =>
        [.. study.Models.Select(model => Read(study, model, site, folder)).OfType<OwnResult>()];

    /// <summary>Says what the figures rest on.</summary>
    public string DescribeBasis() => DescribePatients() + (Runs > 1 ? $", mean of {Runs} runs" : "")
        + (Withheld is null ? "." : $". Not sent to the consortium: {Withheld}.");

    /// <summary>Gives both figures in a line.</summary>
    public string Describe() => $"{Model}: {ReportFormat.Metric(Federated.Name)} {Show(Federated)}; "
        + $"{(Alone is null ? "no own model" : $"own model {Show(Alone)}")}. {DescribeBasis()}";

    private string DescribePatients() => OmitsTestSet
        ? $"{Readable.Counted(Patients, "cross-validated patient")}, without the test set"
        : Readable.Counted(Patients, "test patient");

    private static string Show(ScoredMetric figure) => figure.Value is null ? "undefined"
        : ReportFormat.Value(figure.Value) + (figure.Low is null ? "" : $" ({ReportFormat.Range(figure.Low, figure.High)})");

    private static OwnResult? Read(FinishedStudy study, string model, SiteId site, JobFolder folder)
    {
        var runs = (from run in study.Runs
                    where run.Run.Strategy == model
                    let figures = OwnFigures.Read(folder, run.Run)
                    where figures?.Federated is not null
                    select (State: run, Figures: figures)).ToList();
        if (runs.Count == 0)
            return null;
        var protocol = study.State.Protocol;
        var patients = runs.GroupBy(r => protocol.Split.RepetitionOf(r.State.Run.Seed)).Max(folds => folds.Sum(r => r.Figures.Patients));
        var withheld = runs.Select(r => r.State.ScoreOf(site, ArmNames.Federated)?.Withheld).FirstOrDefault(why => why?.Length > 0);
        return new OwnResult(model, runs.Count, patients, Average(f => f.Federated)!, Average(f => f.Alone), withheld)
        {
            OmitsTestSet = protocol.Split is CrossValidation { TestSet: true } && protocol.MainSites.Contains(site)
                && protocol.Plan[model].TestsTrainingPatients,
        };

        ScoredMetric? Average(Func<OwnFigures, ScoredMetric?> select) =>
            runs.Select(r => select(r.Figures)).OfType<ScoredMetric>().ToList() is not [_, ..] all ? null
            : new(MetricSet.For(protocol.Task).Primary.Name, all.Average(f => f.Value), all.Average(f => f.Low), all.Average(f => f.High));
    }
}
