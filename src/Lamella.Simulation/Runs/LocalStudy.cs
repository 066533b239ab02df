namespace Lamella.Simulation;

/// <summary>
/// A simulation with one hospital. Its patients need no protection from the researcher who has their table, so each model is fitted
/// or tested directly, and the figures follow from its predictions.
/// </summary>
internal static class LocalStudy
{
    public static bool IsPossible(StudyProtocol protocol) => protocol.EachModel().All(model => model.Plan.Recipe.CanRunLocally);

    /// <summary>With a policy or a site's draws, the researcher asks what a deployed study would do.</summary>
    public static bool Applies(Study study, SimulationOptions options) =>
        IsPossible(study.Protocol) && options.Policy is null && study.Sites.Values.All(site => site.Secret is null);

    /// <summary>Says why one hospital's simulation has a consortium's protections although nobody asked for them; else null.</summary>
    public static string? FindObstacle(Study study, SimulationOptions options)
    {
        var protocol = study.Protocol;
        if (protocol.Sites is not [{ Role: SiteRole.Train }] || IsPossible(protocol))
            return null;
        if (options.Policy is not null || protocol.Plan.Guarantee is not null)
            return null;

        return "This study is protected as between hospitals, so some figures have noise or are withheld. For exact figures on one "
            + "computer, keep the cross-validation, the analyses and the baselines that 'study new' drafts.";
    }

    /// <summary>Takes a model's tally from its predictions.</summary>
    /// <param name="clinical">The predictions of the study's model on clinical variables; null without one.</param>
    public static StudyTally TakeTally(StudyProtocol model, StudySite site, PredictionTable predictions, PredictionTable? clinical)
    {
        var groups = new SortedList<PatientGroup, TalliedPatients>();
        foreach (var group in model.Plan.Groups.Further.Prepend(model.Plan.Groups.Main))
            groups[group] = Describe(model, site, predictions, clinical, isTestSet: group == PatientGroup.TestSet);
        return LocalTally.Take(model, groups);
    }

    /// <summary>Gets one group of a site's patients as the tallies read them, in the order of their ids.</summary>
    public static TalliedPatients Describe(StudyProtocol model, StudySite site, PredictionTable predictions, PredictionTable? clinical,
        bool isTestSet)
    {
        var members = isTestSet ? site.Patients.HeldOut : site.Test;
        var patients = members.OrderBy(patient => patient.PatientId, StringComparer.Ordinal).ToList();
        var rows = SelectRows(predictions, patients);
        var tested = new SeedScores([.. rows.Select(row => row.Id)], PredictionTable.Score(rows));
        return new LocalStatistics(model.Plan.Methods[0], site.Data).Describe(tested, isTestSet) with
        {
            Clinical = clinical is null ? null : PredictionTable.Score(SelectRows(clinical, patients)).Scores,
            OfSlides = [.. rows.SelectMany(row => row.SlideScores)],
            Covariates = patients.ConvertAll(patient => patient.Covariates.ToArray()),
            Tiles = model.Inputs.Bags is null ? null : [.. patients.Select(patient => (float)((PatientBag)patient.Bag!).Tiles.Count)],
        };
    }

    private static List<PredictionRow> SelectRows(PredictionTable predictions, List<Example> patients)
    {
        var rows = predictions.Rows.Where(row => row.Split != PredictionTable.Train).ToDictionary(row => row.Id);
        return patients.ConvertAll(patient => rows[patient.PatientId] with { Group = patient.Fold });
    }
}
