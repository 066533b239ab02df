namespace Lamella.Protocols;

/// <summary>
/// Compares what a study releases, over all its models, with the limits of a policy. A draft, a researcher's check and a hospital's
/// approval all use it, so that they agree.
/// </summary>
internal static class PolicyObjections
{
    /// <summary>Maximum ratio of two class weights.</summary>
    private const double MaxWeightRatio = 20;

    /// <summary>Maximum share of earlier steps that a step may undo.</summary>
    internal const double MaxForgottenShare = .05;

    private const string Smaller = "Choose a smaller head, or lower its width.";

    /// <summary>Gets the objections that follow from the protocol alone.</summary>
    /// <param name="site">The hospital whose policy it is; null for one of the study's main hospitals.</param>
    public static IEnumerable<Objection> OfProtocol(SitePolicy policy, StudyProtocol protocol, SiteId? site = null)
    {
        var hospital = site ?? protocol.MainSites.FirstOrDefault();
        foreach (var metric in SiteMetrics.ListTotals(protocol, hospital).Except(policy.Metrics))
            yield return new($"metrics: the study requires {metric}",
                $"Every report is written from these totals. Ask the hospital to add {metric} to the metrics of its policy.");
        foreach (var metric in SiteMetrics.NeededBy(protocol).Where(m => !policy.Metrics.Contains(m)))
            yield return new($"metrics: the study requires {metric}", metric switch
            {
                SiteMetrics.ColumnSums => "Scale inputs and bags with 'standardise: site'.",
                SiteMetrics.HoldoutLoss => "Remove earlyStopping and split.validationShare; of several models, name the primary one.",
                _ => $"Ask the hospital to add {metric} to the metrics of its policy.",
            });
        if (protocol.Reporting.MinimumCell is var cell && cell < policy.MinCellSize)
            yield return new(CheckMin("smallestCell", "the study may report on groups of", cell, policy.MinCellSize, "patients"),
                $"Set reporting.minimumCell={policy.MinCellSize}");
        if (PrivacyLimits.OfEpsilon(policy, protocol, hospital) is { } ofEpsilon)
            yield return ofEpsilon;
        if (protocol.IsEvaluation)
            yield break;

        var ofModels = protocol.EachModel().SelectMany(m => OfModel(policy, m, protocol.PathOf(m.Strategies[0].Name)));
        foreach (var objection in OfVolume(policy, protocol).Concat(ofModels))
            yield return objection;
        if (protocol.Seeds.Length > policy.MaxSeeds)
            yield return new(CheckMax("updates.maxSeeds", "the study has", protocol.Seeds.Length, policy.MaxSeeds.Value, "seeds"),
                $"List at most {policy.MaxSeeds} seeds.");
        foreach (var objection in PrivacyLimits.OfMasks(policy, protocol))
            yield return objection;
    }

    /// <summary>Gets the objections that follow from a hospital's patients.</summary>
    /// <param name="patients">The fewest patients that it trains on; 0 if it only tests.</param>
    /// <param name="rebuilt">The patients that its trial attack reconstructed; null if there was no attack.</param>
    public static IEnumerable<Objection> OfHospital(SitePolicy policy, StudyProtocol protocol, SiteId site, long patients,
        int? rebuilt)
    {
        var testOnly = protocol.MainSites.Length > 1 ? $"Let the hospital only test: set sites.{site}.role=external"
            : "Add patients, or a larger hospital.";

        // The trial attacks the hospital's update alone. So few patients are hidden by the others in the sum, and by nothing else.
        if (rebuilt > policy.MaxRebuiltPatients && !(CountsSum(policy, protocol) && patients < policy.MinPatients))
        {
            var gradients = protocol.Plan.ExactGradients;
            yield return new(
                CheckMax("updates.maxRebuilt", "an attacker can reconstruct the rows of", rebuilt.Value, policy.MaxRebuiltPatients.Value,
                    "patients"),
                patients > 0 && protocol.Plan.ExposesRows(patients) && rebuilt >= patients
                    ? $"The regressions send {gradients} gradients, one a round; a hospital needs more training patients. "
                        + (FewerRounds(protocol, gradients - patients + 1) ?? testOnly)
                : testOnly);
        }

        if (patients > 0 && policy.MaxRebuiltPatients is not null && HasUntriedLayer(protocol, rebuilt))
        {
            yield return new("updates.maxRebuilt: the trial attack was not tried on a hidden layer that clinical values reach",
                "Let each input enter a linear layer first, and lower a learning rate that diverges.");
        }

        if (patients > 0 && CheckPatients(policy, protocol, patients) is { } tooFew)
            yield return new(tooFew, patients < (CountsSum(policy, protocol) ? policy.MinOwnPatients : policy.MinPatients) ? testOnly
                : AdviseLargerBatches(policy, protocol, patients));
    }

    /// <summary>Gets the reason why a hospital has too few training patients for any of a study's models; null if it has enough.</summary>
    public static string? CheckPatients(SitePolicy policy, StudyProtocol protocol, long patients) =>
        CheckSeen(policy, protocol, protocol.Plan.Methods.Min(m => PatientsOf(m.Model, m.Model.Training.RoundSteps, patients)));

    /// <summary>Gets the reason why an update of so many steps rests on too few patients; null if it does not.</summary>
    public static string? CheckUpdate(SitePolicy policy, StudyProtocol protocol, long steps, long patients) =>
        CheckSeen(policy, protocol, PatientsOf(protocol, steps, patients));

    public static string CheckMin(string field, string what, long found, long min, string unit) =>
        $"{field}: {what} {found:N0} {unit}; the minimum is {min:N0}";

    public static string CheckMax(string field, string what, long found, long max, string unit) =>
        $"{field}: {what} {found:N0} {unit}; the maximum is {max:N0}";

    /// <summary>Gets whether the policy counts the patients of all hospitals in a study's sums, and not the hospital's own.</summary>
    public static bool CountsSum(SitePolicy policy, StudyProtocol protocol) =>
        policy.MinOwnPatients is not null && protocol.Plan is
        {
            Sum.MinSites: >= SecureAggregationSpec.UsualMinSites,
            Protection: Protection.Perturbation
        };

    /// <summary>Gets the reason why the hospitals of an attempt have too few patients together; null if the policy is met.</summary>
    public static string? OfSum(SitePolicy policy, StudyState study)
    {
        if (study.Attempt is null || !CountsSum(policy, study.Protocol))
            return null;
        var approvals = study.ListMasking(RoundKind.Training).Select(study.Answers.GetValueOrDefault).OfType<StudyApproved>();
        var fewest = approvals.Select(approval => Math.Max(approval.LeastSamples, PrivacySpec.GetLeastBehind(approval.MostSamples)));
        return CheckSum(policy, [.. fewest]);
    }

    /// <summary>
    /// Gets the reason why the hospitals of a sum have too few training patients; null if they have enough. Each hospital can subtract its
    /// own part from the sum, so the others must have enough without the largest.
    /// </summary>
    /// <param name="hospitals">The training patients of each hospital, or lower limits of them.</param>
    public static string? CheckSum(SitePolicy policy, IReadOnlyCollection<long> hospitals)
    {
        var others = hospitals.Sum() - hospitals.DefaultIfEmpty().Max();
        if (others >= policy.MinPatients)
            return null;
        return CheckMin("updates.minimumPatients", "without its largest hospital, the sum is based on", others, policy.MinPatients,
            "patients");
    }

    /// <summary>A hospital that allows hidden layers relies on the trial attack, unless a guarantee bounds every attack.</summary>
    private static bool HasUntriedLayer(StudyProtocol protocol, int? rebuilt)
    {
        var models = protocol.Plan.AttackedMethods.Select(method => new ModelExposure(method.Model));
        var withLayer = models.Where(model => model.HiddenUnits > 0);
        return withLayer.Any(model => rebuilt is null || !model.CanBeAttacked);
    }

    private static string? CheckSeen(SitePolicy policy, StudyProtocol protocol, long seen)
    {
        var (key, min) = CountsSum(policy, protocol) ? ("minimumOwnPatients", policy.MinOwnPatients!.Value)
            : ("minimumPatients", policy.MinPatients);
        return seen < min ? CheckMin($"updates.{key}", "an update is based on", seen, min, "patients") : null;
    }

    /// <summary>
    /// Gets the minimum number of different patients behind an update of so many steps; 0 steps means all patients. If each step undoes a
    /// large part of the earlier ones, only the last step counts.
    /// </summary>
    private static long PatientsOf(StudyProtocol protocol, long steps, long patients) =>
        protocol.Plan.Methods.All(m => m.UsesAllPatients) ? patients
        : ForgetsSteps(protocol)
            ? BatchSchedule.GetMinRows(patients, protocol.Training.Batch, protocol.Training.Accumulate)
        : steps == 0 ? patients
        : BatchSchedule.GetMinRows(patients, protocol.Training.Batch, steps * protocol.Training.Accumulate);

    private static bool ForgetsSteps(StudyProtocol protocol) => protocol.Plan.Methods.Any(m => ForgottenShare(m) > MaxForgottenShare);

    private static string AdviseLargerBatches(SitePolicy policy, StudyProtocol protocol, long patients)
    {
        bool IsRefused(StudyProtocol model) =>
            CheckSeen(policy, protocol, PatientsOf(model, model.Training.RoundSteps, patients)) is not null;

        var refused = protocol.Plan.Methods.Select(method => method.Model).Where(IsRefused).ToList();
        var settings = refused.Select(model => GetBatchSetting(policy, model, protocol.PathOf(model.Strategies[0].Name)));
        var reason = refused.Exists(ForgetsSteps) ? "With this weightDecay or mu, only the last step of a round counts. " : "";
        return $"{reason}Set {string.Join(' ', settings.Distinct())}";
    }

    /// <summary>Gets the setting of a batch that is large enough at every hospital, so that all hospitals advise the same.</summary>
    private static string GetBatchSetting(SitePolicy policy, StudyProtocol model, string path)
    {
        var steps = ForgetsSteps(model) ? 1L : model.Training.RoundSteps;

        // At worst, batches are half full, and half of them repeat the patients of the others (BatchSchedule.GetMinRows).
        var differentBatches = ((steps * model.Training.Accumulate) + 1) / 2;
        var patients = Math.Max(policy.MinPatients, policy.MinOwnPatients ?? 0);
        var needed = steps == 0 ? 0 : 2 * (long)Math.Ceiling(patients / (double)differentBatches);
        return $"{path}training.batch={Math.Max(needed, policy.MinBatchSize ?? 0)}";
    }

    /// <summary>Gets the share of earlier steps that a step undoes, through weight decay and through FedProx.</summary>
    private static double ForgottenShare(TrainingMethod method) =>
        method.Optimiser.MaxDecayedShare + (method.Optimiser.LearningRate * method.ProximalWeight);

    private static IEnumerable<Objection> OfVolume(SitePolicy policy, StudyProtocol protocol)
    {
        var (parameters, update, _, all, _) = StudyTraffic.Of(protocol);
        if (parameters > policy.MaxParameters)
            yield return new(CheckMax("updates.maximumParameters", protocol.Models is null ? "the shared model has" : "the models have",
                parameters, policy.MaxParameters, "numbers"), Smaller);
        if (update > policy.MaxUpdateBytes)
            yield return new(CheckMax("updates.roundBytes", "an update has up to", update, policy.MaxUpdateBytes, "bytes"), Smaller);
        if (all > policy.MaxStudyBytes)
            yield return new(CheckMax("updates.studyBytes", "all updates of the study have up to", all, policy.MaxStudyBytes, "bytes"),
                "Train fewer rounds, or a smaller head.");
    }

    private static IEnumerable<Objection> OfModel(SitePolicy policy, StudyProtocol model, string path)
    {
        var training = model.Training;
        var batch = (long)training.Batch * training.Accumulate;
        var largerBatch = $"Set {GetBatchSetting(policy, model, path)}";
        if (training.RoundSteps > 0 && (Int128)batch * training.RoundSteps is var seen && seen < policy.MinPatients)
            yield return new(
                CheckMin("updates.minimumPatients", "an update can be based on at most", (long)seen, policy.MinPatients, "patients"),
                largerBatch);
        // The private regression has no batches: every sum is over all patients.
        if (batch < policy.MinBatchSize && model.Plan.Methods[0].TakesSteps)
            yield return new(CheckMin("updates.minBatch", "a training step uses", batch, policy.MinBatchSize.Value, "patients"),
                largerBatch);
        if (training.ClassWeights is { IsDefaultOrEmpty: false } weights && weights.Max() > MaxWeightRatio * weights.Min())
            yield return new($"updates.minimumPatients: one class has more than {MaxWeightRatio} times the weight of another, so an update "
                + "depends on its few patients", $"Remove {path}training.classWeights.");

        var exposure = new ModelExposure(model);
        var width = exposure.HiddenUnits;
        if (width == 0)
            yield break;
        var withoutLayer = exposure.StartsWithRow ? $"Use a regression: set '{path}model={{head: linear}}'"
            : $"Set {(path.Length == 0 ? "inputs." : path)}fusion=late";
        if (width > policy.MaxWidth)
            yield return new(
                CheckMax("updates.maxWidth", "a hidden layer with clinical values as input has", width, policy.MaxWidth.Value, "units"),
                withoutLayer);
        var dropout = exposure.MaxDropout;
        if (dropout > policy.MaxDropout)
            yield return new($"updates.maxDropout: the model drops {dropout:0.##} of its units; the maximum is {policy.MaxDropout:0.##}",
                withoutLayer);
    }

    /// <summary>Gets the settings with which the regressions send some gradients fewer; null if too few would be left for a fit.</summary>
    private static string? FewerRounds(StudyProtocol protocol, long excess)
    {
        var regressions = protocol.Plan.Regressions.Select(m => m.Spec).ToList();
        var each = (regressions.Sum(s => RunLength.Visits(protocol, s)) - excess) / regressions.Count;
        return each < LbfgsSpec.MinUsefulRounds ? null
            : "Set " + string.Join(' ', regressions.Select(s => $"{protocol.RoundsPathOf(s)}={each}").Distinct());
    }
}

/// <param name="Reason">The limit that is exceeded; starts with the policy's key.</param>
/// <param name="Remedy">What the researcher can change.</param>
internal sealed record Objection(string Reason, string Remedy);
