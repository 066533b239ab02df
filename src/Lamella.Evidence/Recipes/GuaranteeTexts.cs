using static Lamella.Evidence.ProtectionTexts;

namespace Lamella.Evidence;

/// <summary>What researchers, hospitals and the readers of a report are told about patients who have the guarantee.</summary>
internal sealed class GuaranteeTexts(StudyProtocol protocol) : RecipeTexts(protocol)
{
    public const string Testing = "Each training patient was tested without her own contribution to the model\u2019s coefficients.";

    public const string TissueCounts = "Tissue counts are outside the study\u2019s differential privacy. They have no noise, so only "
        + "hospitals with the consortium\u2019s agreement send them.";

    private const string Outside = "Differential privacy does not cover a hospital's decisions and failed checks, tissue counts that a "
        + "steward sends under an agreement, other studies, or the dictionary's codes, typical values and spreads if they were drafted "
        + "from these patients. Answers to questions cost extra. So does a new attempt, which needs a new approval.";

    private double Epsilon => (Plan.Guarantee ?? Protocol.ExternalPrivacy)!.Epsilon;

    private string Promise =>
        Protocol.ExternalPrivacy is { } ofTesters ? Disclosure.DescribeGuaranteeOfTesters(ofTesters) : Plan.Recipe.DescribeGuarantee();

    /// <summary>Gets the private training; null if only the hospitals that test have the guarantee.</summary>
    private PrivateTraining? Method => Plan.Methods[0] as PrivateTraining;

    private string Training => $"{(Method!.IsNetwork ? "one attention network" : "one regression")} in {Method.Schedule.Rounds} rounds";

    private EpsilonWords Words => new(Plan);

    // 1. The checks

    public override string? NameBasisOfApproval() => null;

    public override string NameNoise() => $"differential privacy with epsilon {Epsilon:0.##}";

    public override IEnumerable<string> ListPrivacySettings()
    {
        if (Method is null)
            yield break;

        var details = PrivateReports.HasDetails(Protocol) ? " Held-out patients also give coarse curves and its calibration." : "";
        yield return $"'privacy' replaces the file's models, training, folds and analyses by {Training}, and its accuracy.{details} There "
            + "are no ratios or subgroups, and only each hospital sees how its own model does.";
        yield return Outside;
    }

    public override string DescribeForecast(int patients) => Method!.IsNetwork
        ? $"Three quarters of the {patients:N0} training patients trained, and the others were tested."
        : $"Measured on the {patients:N0} training patients, each {DescribeOwnTest()}.";

    public override string DescribeOwnTest() => Method is { IsNetwork: false } ? "without her own outcome" : "only if she is held out";

    public override string? DescribeTesting(int training, int heldOut) => Method switch
    {
        null => null,
        { IsNetwork: true } => $"{training:N0} patients train, and {heldOut:N0} only test the model.",
        _ => $"{training:N0} patients train, and each is tested {DescribeOwnTest()}.",
    };

    public override string DescribeRebuilt(UpdateLeak? leak) =>
        "No trial attack is run on updates with noise: differential privacy bounds every attack on them.";

    public override IEnumerable<string> DescribeMembership(MembershipRisk? risk, bool isOneHospital) => [Promise];

    // 2. The approval

    public override string SummariseReleases(SiteId site) => "Only sums and counts over patients, with the noise of differential privacy.";

    public override MainRisk FindMainRisk(SiteId site, HospitalTrial? trial, HospitalSituation situation) =>
        new(Words.DescribeBounds(situation));

    public override IEnumerable<string> SummariseMembers(SiteId site, MembershipRisk? risk, HospitalSituation situation)
    {
        yield return SummariseReaders(site);
        yield return "All members see the results, with noise.";
        foreach (var reliance in Words.SummariseReliance(site, situation))
            yield return reliance;
        if (Protocol.Updates is not null)
            yield return "For patients who were also in the earlier study, the privacy costs add up.";
    }

    public override string SummariseModel(MembershipRisk? risk) =>
        Method is null ? "The model is not trained on this hospital's patients." : ModelRiskTexts.WithGuarantee;

    public override IEnumerable<DossierLine> ListConditions(SiteId site, HospitalSituation situation) =>
        Words.ListConditions(site, situation);

    public override string NameTrainingUse() => "training";

    public override string DescribeFolds(string validation) => DescribeOwnTest();

    public override string DescribeRepetition() => "Their privacy costs add up.";

    public override IEnumerable<DossierLine> ListTerms(ApprovalFacts facts)
    {
        const string ForReport = $"sums for the model's accuracy, with the noise of differential privacy ({SiteMetrics.Analyses})";
        if (Trains(facts.Site))
        {
            yield return new("leaves", $"sums for {Training}, with the noise of differential privacy; "
                + $"{Readable.Bytes(RunLength.BytesOfSite(Protocol))} in total");
            yield return new("", ForReport);
            yield return new("", $"the number of training patients, with noise and rounded up to {facts.Reported.Most:N0}; the policy's "
                + "minimums apply to that");
        }
        else
        {
            var model = Protocol.IsEvaluation
                ? $"the finished model {Readable.Hash(Protocol.Start!.Model)}, which the site checks"
                : "the model that the other hospitals have trained";
            yield return new("trains", $"nothing: it tests {model}");
            yield return new("leaves", ForReport);
        }

        if (facts.Metrics.Contains(SiteMetrics.TileCounts))
        {
            var counts = SiteMetrics.Describe(SiteMetrics.TileCounts);
            yield return new("", $"only under the consortium's agreement: {counts}, once a steward signs them ({SiteMetrics.TileCounts})");
        }

        yield return new("sees it", Disclosure.DescribeAt(Protocol, facts.Site));
        yield return DescribeSignedInLine();
        yield return new("risks", $"The study has epsilon {Epsilon}. {Promise}");
        yield return new("", Outside);
    }

    public override string DescribeSigned() =>
        "Under each hospital's name: its number of training patients with noise, its decisions and failed checks, and the names and "
        + "roles of those who approve. The ledger keeps these without time limit.";

    public override IEnumerable<string> ListTissueNotes() => ["The study's differential privacy does not cover these counts."];

    // 3. The dossier: who sees what

    public override string DescribeCoordinator(DossierSubject subject) => Trains(subject.Hospital?.Site)
        ? $"{RecipientTexts.DescribeMasks(subject)} Noise hides single training patients (differential privacy)."
        : "This hospital does not train. It tests the model of the others, and sends only sums with the noise of differential privacy.";

    public override string DescribePartners()
    {
        if (NoiseShares.EachAddsAll(Protocol))
            return "They may read this hospital's sums, which therefore have all the noise of differential privacy.";
        return "The same sums. Hospitals that cooperate can subtract their own parts and their own noise. The guarantee allows for half "
            + "of them doing so.";
    }

    // The dossier: the risks on the page that is signed

    public override IEnumerable<DossierLine> ListMainRisks(DossierSubject subject)
    {
        var membership = new DossierLine("Can an attacker tell who took part?", Promise);
        if (Trains(subject.Hospital?.Site))
        {
            yield return new("Can a patient's data be computed?",
                "The noise bounds what any attack learns from the updates, whichever model the coordinator sends.");
            yield return membership;
            yield return new("Can an attacker read outcomes?",
                "The noise bounds this too, as it does every change of one patient's record.");
        }
        else
        {
            yield return new("Training", "No model is trained on the hospital's patients.");
            yield return membership;
        }

        yield return new("Can results reveal a patient?", "The report comes only from sums with the noise of differential privacy, which "
            + "bounds what it tells about any patient. No hospital signs figures of its own.");
        yield return new("What is not covered?", Outside);

        var use = $"This study has epsilon {Epsilon:0.##}; several studies together cost less than the sum of their epsilons.";
        foreach (var line in SummaryTexts.ListHistory(subject, use))
            yield return line;
    }

    // The dossier: data, messages and statements

    public override string Locate(DossierSubject subject, Variable variable) =>
        "at the hospital; sums over patients leave with the noise of differential privacy";

    public override string TallyProtection => "differential privacy";

    public override string NameRelease(TrainingMethod method, RoundKind kind) => kind switch
    {
        RoundKind.Training => "bounded sums over all training patients",
        RoundKind.Tally => "bounded sums for the model's accuracy",
        _ => throw new NotSupportedException($"Differential privacy does not cover rounds of the kind {kind}."),
    };

    public override IReadOnlyList<DossierShare> ListSpending()
    {
        List<DossierShare> shares = [];
        if (Method is { } method)
        {
            shares.Add(new("The hospital's number of training patients", TrainingPlan.CountShare, HeldOut: 0));
            foreach (var sums in method.Schedule.Sums.GroupBy(sum => sum.Words, sum => sum.Share))
                shares.Add(new($"Fit: {sums.Key}", method.FitShare * sums.Sum(), HeldOut: 0));
        }

        var tally = Plan.Methods.First(model => Protocol.HasExactTable(model.Name)).Tally!;
        var ofTraining = (tally.FindPrivate(PatientGroup.Development)?.Sums ?? []).ToLookup(sum => sum.Words, sum => sum.Share);
        var heldOutSums = Plan.Groups.HeldOut.Take(1).SelectMany(group => tally.FindPrivate(group)!.Sums);
        var ofHeldOut = heldOutSums.ToLookup(sum => sum.Words, sum => sum.Share);
        foreach (var words in ofTraining.Concat(ofHeldOut).Select(sums => sums.Key).Distinct())
            shares.Add(new($"Report: {words}", (Method?.ReportShare ?? 0) * ofTraining[words].Sum(), ofHeldOut[words].Sum()));
        return shares;
    }

    public override UpdateMessage DescribeUpdate() => new(
        "Sends one round's sums for the fit or the report. Each patient's part is bounded, and the site adds noise.",
        RecipientTexts.NameReadersOfSums(Protocol),
        "counts and sums, with noise");

    public override string? FindUse(string statement, string field) => (statement, field) switch
    {
        ("data-checked", "trainingPatients") => FieldUse.NotAsked,
        ("model-scored", "patients" or "metrics") => FieldUse.NotAsked,
        _ => null,
    };

    // The dossier: protections and records

    public override string DescribeSmallestCell(int cell) =>
        "It withholds nothing here. The sums leave however few the patients are, because their noise protects them.";

    public override IEnumerable<DossierProtection> ListProtections(DossierSubject subject) =>
    [
        .. ListOfMasks(subject),
        new("Noise on totals", On, TallyTexts.Describe(subject, "the noise that the study's epsilon requires")),
        new("Differential privacy", On, $"Each hospital adds noise (epsilon {Epsilon:#,0.##}, delta 0.00001). {Promise}"),
    ];

    public override IEnumerable<DossierRetention> ListRecords() => [RetentionTexts.MaskKeys, RetentionTexts.Budget];

    // The dossier: remaining risks

    public override List<DossierLine> ListRisks(DossierSubject subject) =>
    [
        new("Noise limits what is learned, but does not prevent it", Promise),
        new("Differential privacy relies on other hospitals' noise", "The hospitals that train share the noise of their sums, and so do "
            + "those of a test set or an external validation. If more than half of such a group are invented or cooperate with the "
            + "coordinator, less noise remains than differential privacy needs. In a group of one or two, each hospital adds all of it."),
        new("Some things are outside differential privacy", $"{Outside} The guarantee is weaker for a patient whom two hospitals have, and "
            + "for one who has two ids."),
        new("A new attempt needs a new approval", "When a hospital drops out or a patient withdraws, rounds must be repeated, which "
            + "spends more. So one approval covers one attempt, and the study waits until the hospital has approved again."),
        new("A hospital can spoil the results unnoticed", "Masks and noise also hide a manipulated sum."),
        new("The program could hide data in its sums", "The hospital can protect itself by building the program from source."),
        new("Network traffic reveals activity", "Someone who observes the network sees when a hospital works, and for how long."),
        .. RiskTexts.OfEveryStudy(Protocol),
        .. RiskTexts.OfTissue(Protocol),
    ];

    // 4. The report and the released model

    public override IEnumerable<string> DescribePrivacy(ReportView view)
    {
        foreach (var sentence in DescribeMasks())
            yield return sentence;

        const string Mechanism = "each patient added a vector of length at most 1 to each sum, the hospitals added Gaussian noise, and "
            + "the sums were composed by Gaussian differential privacy (Dong et al. 2022).";
        if (view.IsSimulated)
        {
            yield return $"As between real hospitals, {Mechanism} {Words.Simulated}";
            yield break;
        }

        var covered = Method is null ? "The figures of the external hospitals" : "The model and the figures over all hospitals";
        yield return $"{covered} have differential privacy (epsilon {Epsilon}, delta 1e-5): {Mechanism}";
        yield return Promise.Replace('\'', '\u2019');
        foreach (var sentence in Words.DescribeAttempts(view.Course.Attempts))
            yield return sentence;
    }

    public override IEnumerable<string> ListLimits(ReportView view)
    {
        var lacking = PrivateReports.HasDetails(Protocol)
            ? "Only held-out patients give curves, which are coarse. The study has no ratios or subgroups."
            : "The study has no curves, ratios or subgroups, and does not check whether its predictions are calibrated.";
        yield return $"The privacy budget pays for few figures. {lacking} Counts of patients over all hospitals have noise.";
        if (Protocol.Task is RegressionTask)
        {
            var outcome = Protocol.Analyses!.CountOutliers is true ? "has too few outliers to be noticed" : "is skewed or has outliers";
            yield return "Differential privacy limits each patient\u2019s influence, so extreme outcomes count less. If the outcome "
                + $"{outcome}, the ordinary R\u00b2 can lie below the stated interval. Each hospital sees its own exact value.";
        }

        if (Protocol.MainSites.Length > 1)
            yield return "The model may partly recognise the hospital. Each hospital can compare the figure with its own exact one.";

        foreach (var limit in view.IsSimulated ? [Words.Simulated] : Words.DescribeAttempts(view.Course.Attempts))
            yield return limit;
    }

    public override IEnumerable<string> ListPassportTerms(ReportView view)
    {
        yield return Words.DescribeModel(view);
        yield return "The figures have noise, which their intervals include.";
    }
}
