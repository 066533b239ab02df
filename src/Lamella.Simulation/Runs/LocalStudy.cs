namespace Lamella.Simulation;

/// <summary>
/// A study of one hospital, or of several that are pooled on one computer. Its patients need no protection from the researcher who has
/// their table, so each model is fitted or tested directly, and the figures follow from its predictions.
/// </summary>
internal static class LocalStudy
{
    public static bool IsPossible(StudyProtocol protocol) => protocol.EachModel().All(model => model.Plan.Recipe.CanRunLocally);

    /// <summary>With a policy or a site's draws, the researcher asks what a deployed study would do.</summary>
    public static bool Applies(Study study, SimulationOptions options) =>
        study.Protocol.IsPooled
        || (IsPossible(study.Protocol) && options.Policy is null && study.Sites.Values.All(site => site.Secret is null));

    /// <summary>Says why a study on one computer has a consortium's protections although nobody asked for them; else null.</summary>
    public static string? FindObstacle(Study study, SimulationOptions options)
    {
        var protocol = study.Protocol;
        var isOnOneComputer = protocol.Sites is [{ Role: SiteRole.Train }] || protocol.OneComputer is true;
        if (!isOnOneComputer || IsPossible(protocol))
            return null;
        if (options.Policy is not null || protocol.Plan.Tariff is not null)
            return null;

        return "This study is protected as between hospitals, so some figures are withheld, and ratios have a little noise. "
            + "For exact figures on one computer, keep the cross-validation, the analyses and the baselines that 'study new' drafts.";
    }

    /// <summary>Takes a model's tally from its predictions.</summary>
    /// <param name="clinical">The predictions of the study's model on clinical variables; null without one.</param>
    /// <param name="own">The predictions of the hospitals' own models.</param>
    public static StudyTally TakeTally(StudyProtocol model, StudyData data, PredictionTable predictions, PredictionTable? clinical,
        List<PredictionTable> own)
    {
        TalliedPatients DescribeHospital(StudySite site, PatientGroup group)
        {
            var trains = site.Site.Role == SiteRole.Train;
            var patients = Describe(model, site, predictions, clinical, isTestSet: trains && group == PatientGroup.TestSet);
            if (group != PatientGroup.Development || own.Find(table => table.ArmId.Site == site.Site.Id) is not { } ownModel)
                return patients;
            return patients with { Own = PredictionTable.Score(SelectRows(ownModel, site, Sort(site.Test))).Scores };
        }

        var groups = new SortedList<PatientGroup, TalliedPatients>();
        foreach (var group in model.Plan.Groups.All)
        {
            var members = data.Sites.IntersectBy(model.Plan.Groups.ListSites(group), site => site.Site.Id);
            var hospitals = members.Select(site => DescribeHospital(site, group)).ToList();
            groups[group] = TalliedPatients.Pool([.. hospitals.Where(one => one.Scored.Count > 0).DefaultIfEmpty(hospitals[0])]);
        }

        return StudyTally.OfPatients(model, groups.ToImmutableDictionary());
    }

    /// <summary>Gets one group of a site's patients as the tallies read them, in the order of their ids.</summary>
    public static TalliedPatients Describe(StudyProtocol model, StudySite site, PredictionTable predictions, PredictionTable? clinical,
        bool isTestSet)
    {
        var patients = Sort(isTestSet ? site.Patients.HeldOut : site.Test);
        var rows = SelectRows(predictions, site, patients);
        var tested = new SeedScores([.. rows.Select(row => row.Id)], PredictionTable.Score(rows));
        return new LocalStatistics(model.Plan.Methods[0], site.Data).Describe(tested, isTestSet) with
        {
            Clinical = clinical is null ? null : PredictionTable.Score(SelectRows(clinical, site, patients)).Scores,
            OfSlides = [.. rows.SelectMany(row => row.SlideScores)],
            Covariates = patients.ConvertAll(patient => patient.Covariates.ToArray()),
            Tiles = model.Inputs.Bags is null ? null : [.. patients.Select(patient => (float)((PatientBag)patient.Bag!).Tiles.Count)],
        };
    }

    private static List<Example> Sort(IEnumerable<Example> patients) =>
        [.. patients.OrderBy(patient => patient.PatientId, StringComparer.Ordinal)];

    private static List<PredictionRow> SelectRows(PredictionTable predictions, StudySite site, List<Example> patients)
    {
        var tested = predictions.Rows.Where(row => row.Site == site.Site.Id && row.Split != PredictionTable.Train);
        var rows = tested.ToDictionary(row => row.Id);
        return patients.ConvertAll(patient => rows[patient.PatientId] with { Group = patient.Fold });
    }
}
