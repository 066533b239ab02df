namespace Lamella.Simulation;

/// <summary>
/// A simulation with one hospital. Its patients need no protection from the researcher who has their table, so each model is fitted
/// once and directly, and the figures follow from its predictions.
/// </summary>
internal static class LocalStudy
{
    public static bool IsPossible(StudyProtocol protocol) => protocol.EachModel().All(model => model.Plan.Recipe.CanRunLocally);

    /// <summary>With a policy or a site's draws, the researcher asks what a deployed study would do.</summary>
    public static bool Applies(Study study, SimulationOptions options) =>
        IsPossible(study.Protocol) && options.Policy is null && study.Sites.Values.All(site => site.Secret is null);

    /// <summary>Takes a model's tally from its predictions.</summary>
    /// <param name="clinical">The predictions of the study's model on clinical variables; null without one.</param>
    public static StudyTally TakeTally(StudyProtocol model, StudySite site, PredictionTable predictions, PredictionTable? clinical)
    {
        var statistics = new LocalStatistics(model.Plan.Methods[0], site.Data);
        var groups = new SortedList<PatientGroup, TalliedPatients>();
        foreach (var group in model.Plan.Groups.Further.Prepend(PatientGroup.Development))
        {
            var isTestSet = group == PatientGroup.TestSet;
            var members = isTestSet ? site.Patients.HeldOut : site.Test;
            var patients = members.OrderBy(patient => patient.PatientId, StringComparer.Ordinal).ToList();
            var rows = SelectRows(predictions, patients);
            var tested = new SeedScores([.. rows.Select(row => row.Id)], PredictionTable.Score(rows));
            groups[group] = statistics.Describe(tested, isTestSet) with
            {
                Clinical = clinical is null ? null : PredictionTable.Score(SelectRows(clinical, patients)).Scores,
                OfSlides = [.. rows.SelectMany(row => row.SlideScores)],
                Covariates = patients.ConvertAll(patient => patient.Covariates.ToArray()),
                Tiles = model.Inputs.Bags is null ? null : [.. patients.Select(patient => (float)((PatientBag)patient.Bag!).Tiles.Count)],
            };
        }

        return LocalTally.Take(model, groups);
    }

    private static List<PredictionRow> SelectRows(PredictionTable predictions, List<Example> patients)
    {
        var rows = predictions.Rows.Where(row => row.Split != PredictionTable.Train).ToDictionary(row => row.Id);
        return patients.ConvertAll(patient => rows[patient.PatientId] with { Group = patient.Fold });
    }
}
