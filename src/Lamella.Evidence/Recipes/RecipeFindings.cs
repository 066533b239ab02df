namespace Lamella.Evidence;

/// <summary>
/// Says which figures a recipe's report has, and words them. This class serves the masked recipe, and the others override what differs.
/// </summary>
internal class RecipeFindings(StudyProtocol protocol)
{
    /// <summary>The hospitals' mean errors are named where they cost more R squared than this.</summary>
    private const double MinOffsetLoss = 0.1;

    /// <summary>Gets the hospitals whose patients are in the figure over all patients.</summary>
    public virtual IEnumerable<SiteId> PooledSites => protocol.MainSites;

    /// <summary>Gets the seeds that a verdict needs. An interval from totals needs no spread over seeds.</summary>
    public virtual int MinSeeds => 0;

    protected StudyProtocol Protocol => protocol;

    // The patients

    public virtual string CountPatients(int patients) => ReportFormat.Count(patients, "patient");

    /// <summary>Names the patients behind the figure of the main hospitals.</summary>
    public virtual string DescribeMainPatients(int patients, HospitalShare hospitals)
    {
        var whose = protocol.Setting.IfSeveral($" of {hospitals}");
        if (protocol.Split is CrossValidation { TestSet: true })
            return $"{patients:#,0} training patients{whose}";

        var isExact = protocol.Setting.TestsEveryPatient(protocol);
        var counted = isExact ? CountPatients(patients) : $"test patients (about {patients:#,0})";
        var role = FigureList.ListExternalSites(protocol).Count > 0 ? " that trained" : "";
        return $"{counted}{whose}{role}";
    }

    /// <summary>Names these patients beside held-out ones.</summary>
    public virtual string NameMainGroup() => protocol.Split is CrossValidation ? "cross-validation" : "training hospitals";

    /// <summary>Notes the hospitals that reported no patients, after a space; empty for none.</summary>
    public virtual string NoteSilentHospitals(int hospitals) => hospitals > 0 ? $" ({hospitals} of them reported none)" : "";

    public virtual string CaptionHospitals()
    {
        const string Signed = "Hospitals and their patients, as signed by each hospital. Training patients: in the last accepted update. "
            + "Test patients: largest number in any one run. Patients who withdraw consent are left out of later work but still counted.";
        return protocol.Split switch
        {
            CrossValidation { TestSet: true } =>
                $"{Signed} Hospitals that train count only their cross-validated patients here; the test set is counted as a whole below.",
            CrossValidation => $"{Signed} In a cross-validation every patient trains and is tested.",
            _ => Signed,
        };
    }

    /// <summary>Begins the caption of the table of patients.</summary>
    /// <param name="whose">Their hospitals, after a space; may be empty.</param>
    public virtual string CaptionPatients(string whose) =>
        $"Patients{whose}, from one masked sum. The figures are approximate: each sum carries noise.";

    /// <summary>Names the numbers of patients that hospitals state with their updates.</summary>
    public virtual string NameTrainingCounts() => "Training patients";

    // The accuracy

    /// <summary>Says how the patients of a figure were tested.</summary>
    public virtual IEnumerable<string> DescribeTest(FigureKind kind)
    {
        if (kind == FigureKind.Overall && protocol.Split is CrossValidation)
            yield return "In this cross-validation, each patient was tested by a model that had not seen them.";
    }

    /// <summary>Finds the one scope of an arm: a hospital's own model is tested only there. Null if it has all scopes.</summary>
    public virtual string? FindOnlyScope(string arm) => ArmNames.SiteOf(arm) is { } own ? ScopeNames.Site(new SiteId(own)) : null;

    /// <summary>Takes predictions together as the totals do: those of the main hospitals, without their folds.</summary>
    public virtual IEnumerable<PredictionRow> Pool(IEnumerable<PredictionRow> rows)
    {
        var training = protocol.MainSites;
        return rows.Where(row => training.Contains(row.Site)).Select(row => row with { Group = null });
    }

    /// <summary>Explains an R squared within hospitals.</summary>
    /// <param name="gain">How far it is above that of all patients.</param>
    public virtual IEnumerable<string> DescribeCentring(double? gain)
    {
        yield return "This forgives the model its mean error at each hospital.";
        if (gain > MinOffsetLoss)
            yield return "That error is large: the predictions are systematically too high or too low at some hospital.";
    }

    /// <summary>Selects the value from which a result counts as too good to be true.</summary>
    public virtual double? SelectSuspicious(double? figure, double? lowerLimit) => figure;

    public virtual PredictionCurves ReadCurves(TalliedFigures figures) => new TalliedCurves(figures).Read(protocol);

    /// <summary>Selects the held-out groups that get a section of their own.</summary>
    public virtual IEnumerable<GroupFindings> SelectDetailed(ImmutableArray<GroupFindings> groups) => groups.Skip(1);

    /// <summary>Explains the marks in the plot of single hospitals.</summary>
    public virtual string ExplainHospitalsPlot(ReportView view) => view.Setting.ExplainHospitalsPlot(view);

    /// <summary>Says how a released model relates to the study's answer; null if the answer is about that model.</summary>
    public virtual string? DescribeReleasedSeed(ulong seed) => null;

    // The comparisons

    /// <inheritdoc cref="ClinicalBaseline.Share"/>
    public virtual IReadOnlyList<ModelReport> ShareBaseline(IReadOnlyList<ModelReport> models) => ClinicalBaseline.Share(protocol, models);

    public virtual ArmDifference? CompareWithClinical(ModelReport model, ModelReport clinical)
    {
        var totals = model.Report.ReadTotals();
        return totals is null ? null : new TalliedComparer(protocol, model, totals).CompareWithClinical(clinical);
    }

    /// <summary>Answers whether the slides add to the clinical data; null if the study does not ask.</summary>
    public virtual ReportAnswer? AnswerSlides(SlidesAnswer comparison) => comparison.Read();

    /// <summary>Gives the evidence for that answer in one sentence; null if it is the difference of two models.</summary>
    public virtual string? SummariseSlides(ReportFindings findings) =>
        new SlidesAnswer(protocol, findings.AllFigures, findings.Figures).DescribeEffect();

    /// <summary>Completes "it is", for a primary model that the results have chosen.</summary>
    public virtual string DescribeChoice(string metric) =>
        $"the model on slides with the best {metric} (a more complex one must lead by {StudyModels.MinLead})";

    public virtual string DescribeVerdictRule() => "By the protocol\u2019s rule the interval must not include 0.";

    /// <summary>Says why a mean over hospitals has no verdict to rely on; null if the usual reasons apply.</summary>
    public virtual string? FindVerdictObstacle(ResultIndex results, ArmDifference mean) =>
        mean.Verdict is null ? "An interval needs the totals." : null;

    // What is absent

    /// <summary>Says why the recipe never has a kind of figure; null if it can.</summary>
    public virtual string? FindOmission(FigureKind kind) => null;

    /// <summary>Says that a comparison lacks its totals; null if it needs none.</summary>
    public virtual string? DescribePendingTotals() =>
        "The comparison needs the totals. They are pending, or too few hospitals have allowed them.";

    /// <summary>Says what the report loses because some hospitals' patients are not in the totals.</summary>
    public virtual string DescribeMissingTotals(ReportModel report, string hospitals)
    {
        if (report.HasTalliedPatients)
        {
            return $"The figures and tables of this report lack the patients of {hospitals}, which came too late, had left the study or "
                + "did not allow their totals.";
        }

        var needed = ReportFormat.Count(TallyRules.GetMinContributors(protocol), "hospital");
        var loss = protocol.Plan.Groups.Further.Contains(PatientGroup.TestSet) ? report.Basis.Words.LostTestSet : "";
        return $"This report has no totals over all hospitals, because they need the consent of {needed}.{loss}";
    }

    /// <summary>Says what a withheld figure needs.</summary>
    public virtual string DescribeNeed(bool isHeldOut)
    {
        if (!protocol.Plan.Recipe.PermitsExactTotals)
            return DescribeNeed(isHeldOut, "the noise that protects patients");

        var group = isHeldOut ? protocol.Plan.Groups.HeldOut[0] : PatientGroup.Development;
        var needed = protocol.Plan.Methods[0].Tally!.CountNeeded(group);
        var inAll = isHeldOut ? $", and {Tally.MinGroup} patients in all" : "";
        return $"The figure needs at least {ExactBins.GetSmallestCell(protocol)} of them{inAll}. Totals with noise need about {needed}.";
    }

    /// <param name="shortage">What their totals lack.</param>
    /// <param name="hasOverall">Whether the training hospitals have their figure.</param>
    public virtual string DescribeAbsentExternal(string shortage, bool hasOverall) =>
        $"The hospitals that did not train have no figure together: their totals have {shortage}";

    /// <summary>Lists the glossary's entry for withheld results.</summary>
    public virtual IEnumerable<(string Term, string Meaning)> DefineWithheld()
    {
        if (protocol.Reporting.MinimumCell > 1)
            yield return ("Withheld", "Hidden because the result covers so few patients that one of them might be identified.");
    }

    protected string DescribeNeed(bool isHeldOut, string noise)
    {
        var fewest = Math.Max(2, protocol.Reporting.MinimumCell);
        var inAll = isHeldOut ? $" {Tally.MinGroup} patients in all," : "";
        return $"The figure needs at least {fewest} of them,{inAll} and enough to stand out from {noise}.";
    }
}
