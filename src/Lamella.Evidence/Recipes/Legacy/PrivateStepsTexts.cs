namespace Lamella.Evidence;

/// <summary>Where the texts of the <see cref="PrivateStepsRecipe"/> differ from those without noise.</summary>
internal class PrivateStepsTexts(StudyProtocol protocol) : SignedFiguresTexts(protocol)
{
    private PrivacySpec Privacy => Plan.Guarantee!;

    private string Promise => Plan.Recipe.DescribeGuarantee();

    private EpsilonWords Words => new(Plan);

    private IEnumerable<PrivateGradient> Methods => Plan.Methods.Cast<PrivateGradient>();

    private bool EstimatesScale => Methods.Any(method => method.Scale is not null);

    // 1. The checks

    public override string NameOlderRecipe() => "private steps, whose guarantee leaves out the test patients";

    public override string NameNoise() => $"differential privacy with epsilon {Privacy.Epsilon:0.##}";

    public override IEnumerable<string> ListPrivacySettings()
    {
        yield return "'privacy' sets: masks, no perturbation, one seed, one split into training and test patients, "
            + $"{PrivacySpec.Steps} steps on clipped gradients, no sums that scale inputs, no early stopping, "
            + "no hospitals' own models and no verdict.";
        if (Privacy.SharedBy > 1)
            yield return $"{Privacy.SharedBy} models share the epsilon; with fewer, each gets less noise.";
        if (Privacy.Cuts is { } cuts)
            yield return $"Survival is modelled in intervals, with cuts at {string.Join(", ", cuts)}.";
    }

    public override IEnumerable<string> ListSplitNotes() =>
        ["This is a trial split. The study draws its own, whose numbers 'site review' shows."];

    public override string DescribeRebuilt(UpdateLeak? leak) =>
        "No trial attack is run on updates with noise: differential privacy bounds every attack on them.";

    public override IEnumerable<string> DescribeMembership(MembershipRisk? risk, bool isOneHospital) => [Promise];

    public override string? WarnOfModel() => null;

    // 2. The approval

    public override MainRisk FindMainRisk(SiteId site, HospitalTrial? trial, HospitalSituation situation)
    {
        if (!Trains(site))
            return base.FindMainRisk(site, trial, situation);
        return new(Words.DescribeBounds(situation));
    }

    protected override IEnumerable<string> SummariseSums(SiteId site, MembershipRisk? risk, HospitalSituation situation) =>
        Words.SummariseReliance(site, situation);

    public override string SummariseModel(MembershipRisk? risk) => Protocol.NeedsSums
        ? $"Differential privacy does not cover the sums that scale this model's inputs. {ModelRiskTexts.Recipients}"
        : ModelRiskTexts.WithGuarantee;

    public override IEnumerable<DossierLine> ListConditions(SiteId site, HospitalSituation situation) =>
        Words.ListConditions(site, situation);

    public override string DescribeRepetition() => "Their privacy costs add up.";

    protected override string DescribeCountPrecision() => "with noise, and rounded up";

    public override string DescribeSigned() =>
        $"{DescribeSignedResults()}, its numbers of test patients, and the names and roles of those who approve. Its number of training "
        + "patients has noise. The ledger keeps these without time limit.";

    public override IEnumerable<string> ListTissueNotes() => ["The study's differential privacy does not cover these counts."];

    // 3. The dossier

    protected override string DescribeNoise() => "Noise hides single training patients (differential privacy).";

    protected override string DescribeRows(DossierSubject subject) =>
        "The noise bounds what any attack learns from the updates, whichever model the coordinator sends.";

    protected override string DescribeOutcomes(DossierSubject subject) =>
        "The noise bounds this too, as it does every change of one patient's record.";

    protected override string DescribeBudgetUse() =>
        $"This study has epsilon {Privacy.Epsilon:0.##}; several studies together cost less than the sum of their epsilons.";

    protected override string DescribeChanges()
    {
        var text = $"{base.DescribeChanges()} The site adds noise.";
        if (!EstimatesScale)
            return text;
        return $"{text} The first {PrivateScale.Steps} rounds of a regression instead count the patients in ranges of each input, with "
            + "the same noise.";
    }

    public override string? FindUse(DossierSubject subject, string statement, string field) =>
        field == "trainingPatients" ? FieldUse.NotAsked : base.FindUse(subject, statement, field);

    protected override DossierProtection DescribeDifferentialPrivacy() => new("Differential privacy", ProtectionTexts.On,
        $"Each hospital adds noise (epsilon {Privacy.Epsilon:#,0.##}, delta 0.00001). {Promise}");

    public override IEnumerable<DossierRetention> ListRecords() => [RetentionTexts.MaskKeys, RetentionTexts.Budget];

    protected override string NameStatedCount() => $"{base.NameStatedCount()} (with noise)";

    // 4. The report's methods

    public override string DescribeSplit() => new DesignText(Protocol) { Strata = ", for each patient independently" }.DescribeSplit();

    public override string DescribeExchange(ReportModel report) =>
        $"{base.DescribeExchange(report)} {report.Basis.GetEpsilonWords(Plan).DescribeTraining(report)}";

    public override string DescribeMissingValues() => MissingValueText.DescribeFixedReplacement(Protocol);

    public override IEnumerable<string> DescribeNumberScale()
    {
        if (!Methods.Any(method => method.ScalesNumbers))
            return base.DescribeNumberScale();
        return ["The federated regression scaled numbers by a noisy histogram; its weights apply to the recorded values."];
    }

    public override IEnumerable<string> DescribeBagScale()
    {
        if (Methods.Any(method => method.ScalesBags))
            yield return "The federated regression scaled these values by noisy estimates of their median and median absolute deviation.";
        foreach (var sentence in base.DescribeBagScale())
            yield return sentence;
    }

    public override IEnumerable<string> DescribeTraining(ReportView view) => ["The federated model was trained with noise; see Privacy."];

    public override IEnumerable<string> DescribeBaselines(BaselineSpec trained)
    {
        var baselines = new BaselineTrainingText(Protocol, trained, "a ridge regression");
        return [.. baselines.Describe(), "Only the federated model was trained with noise."];
    }

    public override IEnumerable<string> DescribePrivacy(ReportModel report)
    {
        foreach (var sentence in base.DescribePrivacy(report))
            yield return sentence;

        var shared = Privacy.SharedBy > 1 ? $", shared by {Privacy.SharedBy} models" : "";
        var isSimulated = report.Deployment is null;
        var had = isSimulated ? "imitated" : "had";
        yield return $"Training {had} differential privacy for each training patient (epsilon {Privacy.Epsilon}, delta 1e-5{shared}): "
            + $"{PrivacySpec.Steps} steps of gradient descent with momentum on all patients\u2019 gradients, each clipped to norm "
            + $"{PrivacySpec.Clip}, with Gaussian noise whose multiplier was {Methods.First().RequiredNoise:0.#} in the sum over any half "
            + $"of the hospitals; the last {PrivacySpec.Steps / 2} models were averaged.";
        yield return Disclosure.DescribeCounts(Protocol);
        yield return isSimulated ? Words.Simulated : Promise.Replace('\'', '\u2019');
        if (EstimatesScale)
        {
            yield return $"In a regression, the first {PrivateScale.Steps} of these steps estimated the scale of the inputs instead, from "
                + "contributions with the same norm and the same noise.";
        }

        if (Privacy.Cuts is { } cuts)
            yield return $"Survival was modelled as a discrete-time hazard with one baseline, with cuts at {string.Join(", ", cuts)}.";
    }

    // 5. The limits

    public override IEnumerable<string> ListLimits(ReportModel report) =>
        base.ListLimits(report).Concat(report.Basis.GetEpsilonWords(Plan).ListLimits(report));

    protected override string DescribeOmittedAnalyses() =>
        "With differential privacy, hospitals send no sums for adjusted ratios, survival curves, subgroups or a table of patients, "
        + "because such sums tie patients to each other or would drown in the noise.";

    protected override string DescribeModelPrivacy(ReportModel report) => report.Basis.GetEpsilonWords(Plan).DescribeModel(report);
}
