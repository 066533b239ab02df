namespace Lamella.Evidence;

/// <summary>
/// All that a recipe promises, in the order in which people meet it: the check, the approval, the dossier, and the report's methods and
/// limits. Each recipe writes these out in one class, even where a sentence repeats, so that it can be read from top to bottom.
/// </summary>
internal abstract class RecipeTexts(StudyProtocol protocol)
{
    protected StudyProtocol Protocol => protocol;

    protected TrainingPlan Plan => protocol.Plan;

    // 1. The checks of the researcher and of the hospital

    /// <summary>Names the noise in a few words; null without any.</summary>
    public abstract string? NameNoise();

    /// <summary>Lists what the key <c>privacy</c> has changed in the protocol, and what it leaves out.</summary>
    public virtual IEnumerable<string> ListPrivacySettings() => [];

    /// <summary>Says how a forecast of accuracy was measured.</summary>
    public abstract string DescribeForecast(int patients);

    /// <summary>Completes "each is tested", for patients who also train.</summary>
    public abstract string DescribeOwnTest();

    /// <summary>Says how the training patients are tested; null if the table of hospitals shows it.</summary>
    public abstract string? DescribeTesting(int training, int heldOut);

    /// <inheritdoc cref="AuditTexts.DescribeRebuilt"/>
    public abstract string? DescribeRebuilt(UpdateLeak? leak);

    /// <inheritdoc cref="AuditTexts.DescribeMembership"/>
    public abstract IEnumerable<string> DescribeMembership(MembershipRisk? risk, bool isOneHospital);

    /// <summary>Says that the model may reveal patients, and who may have it; null with a guarantee, or if none is trained.</summary>
    public virtual string? WarnOfModel() => null;

    /// <summary>Says what a steward relies on when she approves; null if the study itself protects patients.</summary>
    public virtual string? NameBasisOfApproval() => "Only the consortium's agreement protects patients.";

    // 2. The approval

    /// <summary>Says in one sentence what leaves a hospital.</summary>
    public abstract string SummariseReleases(SiteId site);

    /// <summary>Names the gravest risk that applies: patients' values, then their outcomes, then who took part.</summary>
    /// <param name="trial">Null before the hospital has chosen its patients.</param>
    public abstract MainRisk FindMainRisk(SiteId site, HospitalTrial? trial, HospitalSituation situation);

    /// <summary>Says in a few sentences what the members of the consortium can learn about a hospital's patients.</summary>
    public abstract IEnumerable<string> SummariseMembers(SiteId site, MembershipRisk? risk, HospitalSituation situation);

    /// <summary>Says what holders of the finished model can learn about its training patients, and who may have it.</summary>
    public abstract string SummariseModel(MembershipRisk? risk);

    /// <summary>Lists on what the protection depends at one hospital.</summary>
    public abstract IEnumerable<DossierLine> ListConditions(SiteId site, HospitalSituation situation);

    /// <summary>Lists what other studies reveal about one hospital together with this one, although masks hide its sums.</summary>
    public virtual IEnumerable<string> ListExposures(HospitalSituation situation) => [];

    /// <summary>Says what the patients outside a test set are for.</summary>
    public abstract string NameTrainingUse();

    /// <summary>Completes "each is tested" in an approval.</summary>
    /// <param name="validation">A clause about the patients who are set aside; may be empty.</param>
    public abstract string DescribeFolds(string validation);

    /// <summary>Says what it means for patients that the study repeats an earlier one.</summary>
    public abstract string DescribeRepetition();

    /// <summary>Lists what leaves, who sees it and which risks remain. An empty heading continues the one above.</summary>
    public abstract IEnumerable<DossierLine> ListTerms(ApprovalFacts facts);

    /// <inheritdoc cref="AuditTexts.DescribeUnmasked"/>
    public abstract string DescribeSigned();

    /// <summary>Lists what a steward must know before she signs counts of tissue.</summary>
    public virtual IEnumerable<string> ListTissueNotes() => [];

    // 3. The dossier

    /// <summary>Describes what the coordinator sees of one hospital, apart from the totals of held-out patients.</summary>
    public abstract string DescribeCoordinator(DossierSubject subject);

    /// <summary>Describes what the other hospitals see of one that trains.</summary>
    public abstract string DescribePartners();

    /// <summary>Lists the risks on the page that is signed.</summary>
    public abstract IEnumerable<DossierLine> ListMainRisks(DossierSubject subject);

    /// <summary>Says where the values of the outcome, or of a predictor, stay.</summary>
    public abstract string Locate(DossierSubject subject, Variable variable);

    /// <summary>Names the content of a kind of file.</summary>
    public abstract string NameRelease(TrainingMethod method, RoundKind kind);

    /// <summary>Names what protects the totals for the report.</summary>
    public abstract string TallyProtection { get; }

    /// <summary>Lists how epsilon is spent; null unless one guarantee covers all that leaves.</summary>
    public virtual IReadOnlyList<DossierShare>? ListSpending() => null;

    /// <summary>Describes the message with the files of a hospital that trains.</summary>
    public abstract UpdateMessage DescribeUpdate();

    /// <summary>Finds when the recipe sends a field of a statement (<see cref="FieldUse"/>); null if it adds no rule.</summary>
    public virtual string? FindUse(string statement, string field) => null;

    /// <summary>Says what a smallest cell above 1 does.</summary>
    public abstract string DescribeSmallestCell(int cell);

    /// <summary>Lists what protects the files that leave.</summary>
    public abstract IEnumerable<DossierProtection> ListProtections(DossierSubject subject);

    /// <summary>Lists what a hospital keeps because of the recipe.</summary>
    public abstract IEnumerable<DossierRetention> ListRecords();

    /// <summary>Lists the risks that remain when all protections work (docs/explanations/threat-model.md).</summary>
    public abstract List<DossierLine> ListRisks(DossierSubject subject);

    // 4. The report and the released model

    /// <summary>Describes masks and noise, for the methods.</summary>
    public abstract IEnumerable<string> DescribePrivacy(ReportView view);

    /// <summary>Lists what a reader must not conclude from a study that trains.</summary>
    public abstract IEnumerable<string> ListLimits(ReportView view);

    /// <summary>Lists what a model's passport says about noise and withheld results.</summary>
    public abstract IEnumerable<string> ListPassportTerms(ReportView view);

    public bool Trains(SiteId? site) => !protocol.IsEvaluation && (site is null || protocol.MainSites.Contains(site.Value));

    /// <summary>Says who reads a hospital's updates or, if it only tests, its totals.</summary>
    protected string SummariseReaders(SiteId site)
    {
        if (Trains(site) && Plan.Sum.MinSites == 2 && protocol.MainSites.Remove(site) is [var partner])
            return $"The other training hospital, {partner}, sees this hospital's updates. The coordinator sees only the sum of both.";
        if (Trains(site))
            return $"{ReportFormat.Capital(Disclosure.Describe(protocol))}.";

        var hospital = protocol.Sites.FirstOrDefault(spec => spec.Id == site);
        if (hospital is null || protocol.Plan.Recipe.FindHeldOut(hospital) is not { } group)
            return "This hospital sends only test results.";

        var readers = protocol.Plan.Groups.ListSites(group).Length switch
        {
            1 => "All members can read this hospital's sums and counts.",
            2 => "The other testing hospital can read this hospital's sums and counts. Other members see only the total of both.",
            var sites => $"Members see this hospital's sums and counts only in a total over up to {sites} hospitals.",
        };
        return $"{readers} {(Plan.HasGuarantee(site) ? "Random noise is added." : "The counts are exact.")}";
    }

    /// <param name="exceptions">Sentences about what left without masks.</param>
    protected IEnumerable<string> DescribeMasks(params string[] exceptions)
    {
        if (protocol.Sites.Length == 1)
            return ["A single hospital has no partner for masks, so only noise protected its sums."];

        const string FullNoise = "With fewer than three hospitals, masks hide nothing from a partner, so each added the full noise.";
        var masks = $"Hospitals masked their {(protocol.IsEvaluation ? "totals" : "updates")} in pairs (ECDH on P-256, AES-256 in counter "
            + "mode), so that only the sum over all of them could be read.";
        return NoiseShares.EachAddsAll(protocol) ? [masks, .. exceptions, FullNoise] : [masks, .. exceptions];
    }

    protected DossierLine DescribeSignedInLine()
    {
        var signed = DescribeSigned();
        return new("", $"all members see, {char.ToLowerInvariant(signed[0])}{signed[1..]}");
    }
}

/// <param name="Content">What the field with the file holds; null for the words of its declaration.</param>
internal sealed record UpdateMessage(string WhatFor, string Recipient, string? Content = null);
