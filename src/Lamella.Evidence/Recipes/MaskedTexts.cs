using static Lamella.Evidence.ProtectionTexts;

namespace Lamella.Evidence;

/// <summary>What the <see cref="MaskedRecipe"/> tells researchers and hospitals. MaskedTexts.Report.cs continues with the report.</summary>
internal sealed partial class MaskedTexts(StudyProtocol protocol) : RecipeTexts(protocol)
{
    /// <summary>The share of recognised patients from which the risk is grave.</summary>
    private const int GravePercent = 50;

    private bool WithholdsSmallGroups => Protocol.Reporting.MinimumCell > 1;

    // 1. The checks

    public override string? NameNoise() => Plan.PerturbsGradients ? "regressions are perturbed, which is no guarantee" : null;

    public override string DescribeForecast(int patients) =>
        $"Measured by cross-validation within the {patients:N0} training patients; no test patient was used.";

    public override string DescribeOwnTest() => "by a fit on others";

    public override string? DescribeTesting(int training, int heldOut)
    {
        if (Protocol.Split is not CrossValidation { TestSet: true })
            return null;
        return $"{training:N0} training patients are cross-validated. The {heldOut:N0} others are in no fold, and test the released model.";
    }

    public override string? DescribeRebuilt(UpdateLeak? leak) =>
        leak is { } found ? AuditTexts.DescribeTrial(Protocol, found) : AuditTexts.DescribeUntried(Protocol);

    public override IEnumerable<string> DescribeMembership(MembershipRisk? risk, bool isOneHospital) =>
        AuditTexts.DescribeTrial(Protocol, risk, isOneHospital);

    public override string? WarnOfModel() => Protocol.IsEvaluation ? null : ModelRiskTexts.Warn(Protocol);

    // 2. The approval

    public override string SummariseReleases(SiteId site) => Trains(site)
        ? "Model updates, and sums, counts and the model's accuracy over groups of patients."
        : "Sums, counts and the model's accuracy over groups of patients.";

    public override MainRisk FindMainRisk(SiteId site, HospitalTrial? trial, HospitalSituation situation)
    {
        if (!Trains(site))
            return new(string.Join(' ', SummariseRiskOfTesting()));
        return FindRiskOfTraining(trial) with { Alternative = FindAlternative(trial?.Membership, situation) };
    }

    private IEnumerable<string> SummariseRiskOfTesting()
    {
        yield return "A member of the consortium may work out a patient's outcome from the test results.";
        yield return "Knowing all other patients in a total is enough.";
        yield return $"The counts are exact, so holding her {Protocol.Inputs.Name} can be enough.";
        yield return "A model that was built to single her out can reveal her outcome, and so can a test that is repeated after she "
            + "withdraws consent. No trial attack measures this.";
    }

    private MainRisk FindRiskOfTraining(HospitalTrial? trial)
    {
        if (trial?.Leak is { Rebuilt: > 0 } leak)
        {
            var found = $"A trial attack computed the data of {leak.Rebuilt:N0} of {leak.Patients:N0} patients from this hospital's "
                + "updates.";
            var isHidden = AuditTexts.IsHiddenFromAll(Protocol);
            return new(isHidden ? $"{found} Only the sum with other hospitals hides them." : found, IsGrave: true);
        }

        if (trial?.Membership?.WorstOutcomes is { } read && AuditTexts.IsRevealing(read))
        {
            var found = $"A member of the consortium who holds a patient's {Protocol.Inputs.Name} may read her outcome "
                + "from the shared sums. "
                + $"A trial attack was right for {read.OfMembers} % of the training patients, and for {read.OfOthers} % of others.";
            return new(found, IsGrave: true);
        }

        var isGrave = trial?.Membership?.FromSums >= GravePercent;
        return new($"{NameRemainingRisk(trial)} {SummariseTrial(trial?.Membership)}", isGrave);
    }

    private string NameRemainingRisk(HospitalTrial? trial)
    {
        if (!AuditTexts.IsHiddenFromAll(Protocol))
            return "Whoever reads this hospital's updates may compute patients' data, tell who took part, and read their outcomes.";
        if (trial?.MinPatients < TallyRules.MinOwnPatients)
            return "So few patients are hidden only by those of the other hospitals, which must not cooperate with the coordinator.";
        return $"A member of the consortium who holds a patient's {Protocol.Inputs.Name} may tell that she took part, and her outcome.";
    }

    private static string SummariseTrial(MembershipRisk? risk) => risk switch
    {
        null => "A hospital's check measures this on its own patients.",
        { HasUntriedModel: true } => "The trial attack was not tried on every model. Assume that patients can be recognised.",
        { FromSums: { } recognised } => $"A trial attack recognised {recognised} % of the patients; {AuditTexts.Guessing}.",
        { WorstOutcomes: { } read } => $"A trial attack read {read.OfMembers} % of the outcomes, and {read.OfOthers} % for others. "
            + "Assume that these few patients can be recognised.",
        _ => "The patients are too few to measure this. Assume that they can be recognised.",
    };

    public override IEnumerable<string> SummariseMembers(SiteId site, MembershipRisk? risk, HospitalSituation situation)
    {
        yield return SummariseReaders(site);
        if (Trains(site))
            yield return SummariseSums(risk);
        yield return SummariseResults();
        if (!situation.Neighbours.IsEmpty)
        {
            var isAlone = situation.Neighbours.Any(neighbour => neighbour.Others.IsEmpty);
            yield return $"The difference from another study's sums describes this hospital's patients{(isAlone ? " alone" : "")}.";
        }

        if (Protocol.RetrainedStudy is not null)
        {
            var published = WithholdsSmallGroups ? "; the public report withholds such counts" : "";
            yield return "Members can subtract the earlier study's totals, which can reveal a few new patients' outcomes and values"
                + $"{published}.";
        }

        if (Plan.EarlierModel is not null)
            yield return "If no other hospital has new patients, the comparison of both models describes this hospital alone.";
    }

    /// <summary>Says what members learn from the sums of a hospital that trains.</summary>
    private static string SummariseSums(MembershipRisk? risk)
    {
        var measured = risk is { HasUntriedModel: false, FromSums: { } recognised } ? $" ({recognised} % in a trial)" : "";
        return $"Members who hold patients' data may recognise who took part{measured}, and read outcomes.";
    }

    private string SummariseResults()
    {
        if (!WithholdsSmallGroups)
            return "All members and the report's readers see this hospital's results, however few patients they describe.";
        return "All members see this hospital's results. Public files omit figures on small groups, but members can still calculate "
            + "those patients' outcomes.";
    }

    public override string SummariseModel(MembershipRisk? risk) => $"{WarnOfModel()} {ModelRiskTexts.SummariseTrial(risk)}";

    /// <summary>Finds whether differential privacy could help, where a trial attack has succeeded.</summary>
    private static string? FindAlternative(MembershipRisk? risk, HospitalSituation situation)
    {
        var revealsOutcomes = risk?.WorstOutcomes is { } read && AuditTexts.IsRevealing(read);
        return revealsOutcomes || risk?.FromSums >= GravePercent ? situation.Alternative : null;
    }

    public override IEnumerable<string> ListExposures(HospitalSituation situation)
    {
        foreach (var (name, others, hasTrained) in situation.Neighbours)
        {
            var company = others.IsEmpty ? "alone" : $"together with those of {string.Join(", ", others)}";
            var history = hasTrained
                ? $"This hospital trained in the study '{name}', and the others now train without it."
                : $"Other hospitals have run the study '{name}' without this one.";
            yield return $"{history} Despite the masks, members can take the difference between the two studies' sums, which describes "
                + $"this hospital's patients {company}.";
        }
    }

    public override IEnumerable<DossierLine> ListConditions(SiteId site, HospitalSituation situation)
    {
        yield return new("What the agreement gives up", Disclosure.WhatAgreementGivesUp);
        if (situation.Totals is { } totals)
            yield return new("Exact totals", totals.Describe(Protocol.Reporting.MinimumCell));
        foreach (var condition in HeldOutTexts.ListConditions(Protocol, site))
            yield return condition;
    }

    public override string NameTrainingUse() => "training and cross-validation";

    public override string DescribeFolds(string validation) => $"{DescribeOwnTest()} (cross-validation){validation}";

    public override string DescribeRepetition()
    {
        var text = "The difference between their results describes the patients who joined or left.";
        if (WithholdsSmallGroups)
            text += $" A hospital of both studies that has fewer than {Protocol.Reporting.MinimumCell} new patients leaves them out.";
        if (!Protocol.NeedsSums)
            return text;
        if (Protocol.Inputs.HasNoisySums)
            return $"{text} A hospital that has released noisy sums to scale these features repeats them.";
        return $"{text} The earlier study's sums scale the inputs.";
    }

    public override IEnumerable<DossierLine> ListTerms(ApprovalFacts facts)
    {
        var trains = Trains(facts.Site);
        foreach (var line in trains ? ListTrainingTerms() : ListTestingTerms(facts.Site))
            yield return line;
        if (AuditTexts.DescribeAnalyses(Protocol) is { } analyses)
            yield return new("", analyses);
        yield return new("", DescribeMetrics(facts.Metrics));
        if (trains)
        {
            var withdrawn = facts.HasWithdrawals ? "; this number still counts those who withdrew consent" : "";
            yield return new("", $"the number of training patients: at first only that it is {facts.Reported.Least:N0} to "
                + $"{facts.Reported.Most:N0}, and during training exactly{withdrawn}");
        }

        yield return new("sees it", Disclosure.DescribeAt(Protocol, facts.Site));
        foreach (var exposure in ListExposures(facts.Situation))
            yield return new("", exposure);
        if (trains && facts.ReliesOnOthers)
        {
            yield return new("", "so few patients are hidden only by those of the other hospitals: these must be real, and must not "
                + "cooperate with the coordinator");
        }

        yield return DescribeSignedInLine();
        foreach (var (index, risk) in ListTrialResults(facts.Trial).Append(DescribeRevealingResults(facts.Site)).Index())
            yield return new(index == 0 ? "risks" : "", risk);
        if (FindAlternative(facts.Trial.Membership, facts.Situation) is { } alternative)
            yield return new("", alternative);
    }

    private IEnumerable<DossierLine> ListTrainingTerms()
    {
        var period = Plan.Sum.Attempts > 1 ? $"each of up to {Plan.Sum.Attempts} attempts" : "total";
        var total = $"{Readable.Bytes(RunLength.BytesOfSite(Protocol))} of updates in {period}";
        var update = Protocol.Models is null ? DescribeOneModel() : "one of these models;";
        yield return new("leaves", $"after each round, an update of {update} {total}");
        foreach (var model in Protocol.Models ?? [])
            yield return new("", ModelWords.DescribeRelease(Protocol.ForModel(model.Name)));
        if (Protocol.NeedsSums)
        {
            var noise = Protocol.Inputs.HasExactSums ? "" : "; they have noise";
            yield return new("", $"before training, sums over all patients, which bring the inputs to one scale{noise}");
        }

        if (Plan.CountsCodes)
            yield return new("", "before training, and changed a little at random: how often each code occurs, to leave out rare ones");
        yield return new("", "after training: exact counts, and sums, for the report's figures, curves and table of patients");
    }

    private string DescribeOneModel()
    {
        var numbers = Readable.Counted(UpdateLayout.Parameters(Protocol), "number");
        var fits = Protocol.Split is CrossValidation ? $" for each of {FoldFits.Count(Protocol)} fits" : "";
        var runs = Protocol.Strategies.Sum(strategy => FoldFits.CountTrainedRuns(Protocol, strategy.Name));
        var rounds = Plan.Methods.Max(method => method.RoundsOfSite);
        return $"the model ({numbers}{fits}); {Readable.Counted(runs, "run")} of {Readable.Counted(rounds, "round")},";
    }

    private IEnumerable<DossierLine> ListTestingTerms(SiteId site)
    {
        if (Protocol.IsEvaluation)
        {
            var model = Readable.Hash(Protocol.Start!.Model);
            yield return new("trains", $"nothing: it tests the finished model {model}, which the site checks");
            yield return new("leaves", $"results of this test only{DescribeTestingTotals(site)}");
            yield break;
        }

        yield return new("trains", "nothing: it tests the models that the other hospitals have trained");
        yield return new("leaves", $"results of these tests only{DescribeTestingTotals(site)}");
    }

    private string DescribeTestingTotals(SiteId site) => HeldOutTexts.IsAlone(Protocol, site)
        ? ", with exact counts and sums for the report, which all members can read"
        : ", with a key for masks, and masked counts and sums for the report's figures, curves and table of patients";

    private string DescribeMetrics(ImmutableArray<string> metrics)
    {
        if (metrics.IsEmpty)
            return "no metrics about patients";
        var named = string.Join("; ", metrics.Select(metric => $"{SiteMetrics.Describe(metric)} ({metric})"));
        return $"metrics, each based on at least {Readable.Counted(Protocol.Reporting.MinimumCell, "patient")} of each class: {named}";
    }

    public override string DescribeSigned()
    {
        var cell = Protocol.Reporting.MinimumCell;
        var withheld = WithholdsSmallGroups ? $" (withheld below {cell} patients of a class, but members can work out outcomes)" : "";
        return $"Under each hospital's name, without masks or noise: its results on test patients{withheld}, its numbers of patients, "
            + "and the names and roles of those who approve. The ledger keeps these without time limit.";
    }

    private IEnumerable<string> ListTrialResults(HospitalTrial trial)
    {
        if (trial.MinPatients == 0)
            yield break;
        if (DescribeRebuilt(trial.Leak) is { } rebuilt)
            yield return rebuilt;
        foreach (var line in DescribeMembership(trial.Membership, isOneHospital: true))
            yield return line;
        if (AuditTexts.DescribeOutcomes(trial.Membership) is { } outcomes)
            yield return outcomes;
    }

    private string DescribeRevealingResults(SiteId? site) =>
        $"{SummariseRiskOfTotals(site)} In special cases, {AuditTexts.RevealingResults}";

    private string SummariseRiskOfTotals(SiteId? site) =>
        HeldOutTexts.IsAlone(Protocol, site) ? $"All members can read the hospital's totals. {ExactTexts.Risk}" : ExactTexts.Risk;

    // 3. The dossier: who sees what

    public override string DescribeCoordinator(DossierSubject subject)
    {
        if (Protocol.IsEvaluation)
        {
            return $"Nothing is trained. Hospitals test the finished model {Readable.Hash(Protocol.Start!.Model)}, and the coordinator "
                + "sees the results that they sign.";
        }

        if (HeldOutTexts.OnlyTests(subject))
            return "This hospital does not train. It tests the models of the others, and the coordinator sees the results that it signs.";
        return $"{RecipientTexts.DescribeMasks(subject)} {DescribeNoise()}";
    }

    private string DescribeNoise() => Plan.PerturbsGradients
        ? "The sums of regressions are perturbed, which makes it harder to compute single patients but is no guarantee."
        : "No noise is added to hide single patients.";

    public override string DescribePartners() => Protocol.MainSites.Length switch
    {
        1 => "The final model, and the training hospital's exact totals for the report.",
        2 => "Masks hide a hospital's sums from the server, but not from the other training hospital. Each therefore adds the full "
            + "noise, and the trial attack and the policy's minimum of patients apply to it alone. Each reads the other's exact "
            + "counts.",
        _ => "The same sums. Hospitals that cooperate can subtract their own parts; this hospital's part stays mixed with the rest, "
            + "unless all others cooperate. Comparing sums with and without a hospital shows its exact counts.",
    };

    // The dossier: the risks on the page that is signed

    public override IEnumerable<DossierLine> ListMainRisks(DossierSubject subject)
    {
        var site = subject.Hospital?.Site;
        var results = new DossierLine("Can results reveal a patient?", $"Yes. {DescribeRevealingResults(site)}");
        if (!Trains(site))
            return [new("Training", "No model is trained on the hospital's patients."), results];

        List<DossierLine> risks =
        [
            new("Can an attacker read outcomes?", DescribeOutcomes(subject)),
            new("Can an attacker tell who took part?", DescribeMembership(subject)),
            new("Can a patient's data be computed?", DescribeRows(subject)),
        ];
        if (WarnOfModel() is { } warning)
            risks.Add(new("Who may have the model?", warning));
        if (subject.Hospital is { } hospital && FindAlternative(hospital.Membership, hospital.Situation) is { } alternative)
            risks.Add(new("Is there an alternative?", alternative));
        const string BudgetUse = "This study has no such noise, so the budget does not cover it.";
        return [.. risks, results, .. SummaryTexts.ListHistory(subject, BudgetUse)];
    }

    private string DescribeRows(DossierSubject subject)
    {
        var trial = subject.Hospital?.Leak
            ?? "Each training hospital attacks its own updates before it approves; a better attack may find more.";
        if (!Plan.Sum.HidesHospitals)
            return $"{trial} The hospital must trust the coordinator's staff not to try, or reject the study.";
        if (!Plan.HasNetwork)
            return $"{trial} A coordinator that chooses the model can extract patients from sums; in a regression it needs a "
                + "hospital's help.";
        return $"{trial} A coordinator that chooses the weights of a network can extract patients from sums, and no hospital would notice.";
    }

    private string DescribeMembership(DossierSubject subject) =>
        string.Join(' ', DescribeMembership(subject.Hospital?.Membership, isOneHospital: true));

    private static string DescribeOutcomes(DossierSubject subject) =>
        AuditTexts.DescribeOutcomes(subject.Hospital?.Membership)
        ?? "Whoever holds a patient's predictors may be able to read the outcome from the sums. Each training hospital measures this "
            + "before it approves.";

    // The dossier: data, messages and statements

    public override string Locate(DossierSubject subject, Variable variable)
    {
        const string Trained = "at the hospital; no message lists it, but a model update may reveal it: see the remaining risks";
        if (HeldOutTexts.OnlyTests(subject))
            return DataTexts.DescribeSummed(Protocol);
        var scalesBySums = Protocol.NeedsSums && Protocol.Inputs.Standardise == Standardisation.Federated;
        if (scalesBySums && Protocol.Inputs.Clinical.Contains(variable.Name) && variable.Type == VariableType.Number)
            return $"{Trained}. Of its values, {DataTexts.ExactSumsLeave}";
        return Trained;
    }

    public override string TallyProtection => "exact counts, and noise on sums";

    public override string NameRelease(TrainingMethod method, RoundKind kind) => kind switch
    {
        RoundKind.Preparation => "sums that scale the inputs",
        RoundKind.Counting => "counts of codes",
        RoundKind.Tally => "totals for the report's figures and tables",
        _ when method.UsesAllPatients => "gradients over all training patients",
        _ when method.Strategy.HasControl => "changes of the weights, and control variates: the mean gradients of a round",
        _ => "changes of the weights",
    };

    public override UpdateMessage DescribeUpdate()
    {
        var whatFor = "Sends the changes to the model from one round of training. They are computed from all training patients of the "
            + "site and name none of them.";
        if (Plan.Sum.HidesHospitals)
            whatFor += " The site masks the file, so that only the sum of all hospitals' files can be read.";
        return new(whatFor, RecipientTexts.NameReadersOfSums(Protocol));
    }

    // The dossier: protections and records

    public override string DescribeSmallestCell(int cell) => $"Results on fewer than {cell:N0} patients of a class are withheld. "
        + "In exact totals, the smallest cell counts patients of any outcome.";

    public override IEnumerable<DossierProtection> ListProtections(DossierSubject subject)
    {
        var protections = ListOfMasks(subject).ToList();
        if (HeldOutTexts.OnlyTests(subject))
            protections.AddRange(ProtectTotals(subject));
        else
            protections.AddRange(ProtectTraining(subject));
        var absence = $"{Plan.Recipe.DescribeGuarantee()} A hospital's policy can demand such a guarantee.";
        protections.Add(new("Differential privacy", Off, absence));
        return protections;
    }

    private IEnumerable<DossierProtection> ProtectTraining(DossierSubject subject)
    {
        if (Plan.CountsCodes)
            yield return new("Rare codes dropped", On, DescribeRareCodes());
        foreach (var protection in ProtectTotals(subject))
            yield return protection;
        if (!Plan.RepeatsSteps)
            yield break;

        if (Plan.PerturbsGradients)
        {
            yield return new("Perturbation", On, "In regressions each patient has a secret weight, and each sum of gradients a little "
                + "noise. This hinders the known ways to compute rows from sums. It is no guarantee.");
        }
        else
        {
            yield return new("Perturbation", Off,
                "Regressions send exact sums of gradients, from which the rows of small groups can be computed.");
        }

        yield return new("Steps repeated", On, "Each hospital repeats the coordinator's steps of a regression, and trains on no other "
            + "model. It also repeats the last step, and each sum of the totals that the next one uses.");
    }

    private string DescribeRareCodes()
    {
        const string Omitted = "Regressions omit columns that few patients of the whole federation have";
        if (Protocol.MainSites.Length == 1)
            return $"Regressions omit columns that fewer than about {RareCodes.MinCount} patients have.";
        if (Plan.CommonCode is not { } common)
            return $"{Omitted}, or that only one hospital has.";
        return $"{Omitted}. A column stays if about {common} patients of one hospital have it. If no other hospital has it, its sums "
            + "describe that hospital's patients alone, despite the masks.";
    }

    private IEnumerable<DossierProtection> ProtectTotals(DossierSubject subject)
    {
        var noise = $"noise of {Tally.CountNoise} to each count and {Tally.SumNoise} to each other sum";
        var text = $"Exact totals, described next, lack some of this noise. {TallyTexts.Describe(subject, noise)} Hospitals that have such "
            + "a figure are counted without noise.";
        return [new("Noise on totals", On, text), .. ExactTexts.ListProtections(Protocol.Reporting.MinimumCell, On)];
    }

    public override IEnumerable<DossierRetention> ListRecords() => [RetentionTexts.MaskKeys];

    // The dossier: remaining risks

    public override List<DossierLine> ListRisks(DossierSubject subject)
    {
        var onlyTests = HeldOutTexts.OnlyTests(subject);
        var risks = onlyTests ? ListRisksOfTesting(subject) : ListRisksOfTraining(subject);
        risks.AddRange(OwnModelTexts.ListRisks(subject));
        risks.AddRange(RiskTexts.OfEveryStudy(Protocol));
        risks.Add(new("A withheld result may be calculated from others",
            "The ledger has the other hospitals' results, whose intervals determine their numbers of each outcome. Members can subtract "
            + "these from a total. If all patients of a hospital share one outcome, that reveals the outcome of each."));
        risks.AddRange(RiskTexts.OfTissue(Protocol));
        risks.Add(new("The number of test patients is shared",
            "Each result states on how many patients it rests, whatever the hospital's policy says about counts."));

        // These are grave, and so stand near the top.
        const int NearTop = 2;
        if (Protocol.MainSites.Length == 2 && !onlyTests)
            risks.Insert(NearTop, new("The other hospital can work out this one's updates", DescribeRiskOfTwo()));
        if (!WithholdsSmallGroups)
            risks.Insert(NearTop, new("A result may describe a single patient", "The protocol sets no smallest cell."));
        return risks;
    }

    private List<DossierLine> ListRisksOfTesting(DossierSubject subject) =>
    [
        new("Results can reveal a patient's outcome", "Someone who chooses the model can make its results depend on one patient whose "
            + "values they know. The smallest cell counts patients of an outcome, and does not prevent this. Approve models of known "
            + "origin, and ask for the passport."),
        .. ListRisksOfTotals(subject),
    ];

    private List<DossierLine> ListRisksOfTraining(DossierSubject subject)
    {
        List<DossierLine> risks =
        [
            new("An update can contain a patient's values", DescribeRows(subject)),
            new("The final model may reveal who it was trained on", DescribeMembership(subject)),
            new("Updates may reveal a patient's outcome", DescribeOutcomes(subject)),
        ];
        if (Plan.Sum.HidesHospitals)
            risks.AddRange(ListRisksOfMasks());
        if (AuditTexts.IsHiddenFromAll(Protocol) && Plan.Protection == Protection.Perturbation && MayBeSmall(subject.Hospital))
        {
            risks.Add(new("A small hospital relies on the others", "With updates.minimumOwnPatients in its policy, a hospital trains "
                + "even on a few patients, whose values could be computed from its update alone. Only the other hospitals' patients "
                + "hide them. So those hospitals must be real and must not cooperate with the coordinator, and the coordinator must not "
                + "compare sums with and without the hospital."));
        }

        risks.AddRange(ListRisksOfTotals(subject));
        risks.Add(new("Patient counts are shared", "Each update states its number of training patients, whatever the smallest cell and "
            + "the hospital's policy say, because training needs that number. An approval states the number only if the hospital's "
            + "policy shares counts; otherwise it states a rounded limit."));
        risks.Add(new("The training program could hide data in weights",
            "The hospital can protect itself by building the program from source."));
        risks.Add(new("Network traffic reveals activity",
            "Someone who observes the network sees when a hospital trains and how large the model is."));
        return risks;
    }

    private IEnumerable<DossierLine> ListRisksOfMasks()
    {
        var attempts = Plan.Sum.Attempts > 1 ? $"{Plan.Sum.Attempts} attempts, of which one may have fewer hospitals" : "one attempt";
        var exactSums = Protocol.NeedsSums && Protocol.Inputs.HasExactSums ? "; sums that scale inputs are exact" : "";
        yield return new("Hospitals that cooperate see more", "They can subtract their own parts from a sum. This hospital's part stays "
            + "mixed with those of the rest; if all others cooperate, they read it.");
        yield return new("Sums with and without a hospital reveal its totals", "This is possible when a hospital drops out, which the "
            + $"coordinator can feign, or across studies. The totals are approximate where there is noise{exactSums}. One approval "
            + $"covers {attempts}.");
        yield return new("Accuracy figures are not masked", "A training hospital's figures on the model's accuracy leave under its "
            + "name, without noise. Figures from before and after a withdrawal of consent can reveal that patient's outcome.");
        yield return new("A hospital can spoil the model unnoticed", "Masks also hide a manipulated update.");
    }

    /// <summary>Gets whether a hospital's policy counts the patients of the whole sum, or is unknown.</summary>
    private static bool MayBeSmall(DossierHospital? hospital) => hospital is null || hospital.Policy.MinOwnPatients is not null;

    private IEnumerable<DossierLine> ListRisksOfTotals(DossierSubject subject)
    {
        var text = "The totals stay in every copy of the ledger. Whoever knows a patient's predictors guesses the outcome somewhat "
            + "better with them, and whoever also knows all other patients can read it. Each further model or study on the same patients "
            + "averages some noise away.";
        if (TallyTexts.ListAnalyses(Protocol).Any())
        {
            text += " The regressions behind ratios tell most: from them, whoever knows all other patients can probably read a "
                + "patient's outcome and values.";
        }

        yield return new("The report's totals carry no guarantee", $"{text} {DescribeHeldOutTotals(subject)}".TrimEnd());
        foreach (var risk in ExactTexts.ListRisks())
            yield return risk;
    }

    private string? DescribeHeldOutTotals(DossierSubject subject)
    {
        const string NoMinimum = "A policy's updates.minimumSites does not apply to these totals.";
        if (Plan.Groups.HeldOut.IsEmpty)
            return null;
        if (HeldOutTexts.OnlyTests(subject) && HeldOutTexts.IsAlone(subject))
        {
            return "No other hospital's patients are in this hospital's totals, so all members can read them. "
                + $"They count its patients exactly; with fewer than {Tally.MinGroup} patients they contain nothing else. {NoMinimum}";
        }

        return "A test set and the hospitals that only test have totals of their own, which count their patients exactly. "
            + $"A group of fewer than {Tally.MinGroup} patients sends nothing else. If only one hospital has such patients, masks do "
            + "not hide its totals; if two have, each can read the other's. A hospital with fewer patients "
            + $"than the smallest cell then adds only their number. {NoMinimum}";
    }

    private string DescribeRiskOfTwo()
    {
        const string Updates =
            "With two training sites, each can compute the other's update from its own update and the federated models before and after.";
        if (!Plan.CountsCodes || Plan.CommonCode is null)
            return Updates;
        return $"{Updates} A code stays in the model if it is common at the other hospital. If few patients have it here, the other "
            + "hospital may read their outcomes from its sums.";
    }
}
