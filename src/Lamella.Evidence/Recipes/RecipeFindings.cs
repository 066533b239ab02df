namespace Lamella.Evidence;

/// <summary>
/// Says which figures a recipe's report has, and words them. This class serves the masked recipe, and the guarantee overrides what differs.
/// </summary>
internal class RecipeFindings(StudyProtocol protocol)
{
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

    /// <summary>Names the numbers of patients that hospitals state with their updates.</summary>
    public virtual string NameTrainingCounts() => "Training patients";

    // The accuracy

    /// <summary>Says how the patients of a figure were tested.</summary>
    public virtual IEnumerable<string> DescribeTest(FigureKind kind)
    {
        if (kind == FigureKind.Overall && protocol.Split is CrossValidation)
            yield return "In this cross-validation, each patient was tested by a model that had not seen them.";
    }

    /// <summary>Gets whether a figure is reported although its noise hides it.</summary>
    public virtual bool IsMostlyNoise(ReportedFigure figure) => false;

    /// <summary>Selects the value from which a result counts as too good to be true.</summary>
    public virtual double? SelectSuspicious(double? figure, double? lowerLimit) => figure;

    public virtual PredictionCurves ReadCurves(TalliedFigures figures) => new TalliedCurves(figures).Read(protocol);

    /// <summary>Selects the held-out groups that get a section of their own.</summary>
    public virtual IEnumerable<GroupFindings> SelectDetailed(ImmutableArray<GroupFindings> groups) => groups.Skip(1);

    // The comparisons

    /// <summary>Answers whether the slides add to the clinical data; null if the study does not ask.</summary>
    public virtual ReportAnswer? AnswerSlides(SlidesAnswer comparison) => comparison.Read();

    /// <summary>Gives the evidence for that answer in one sentence; null if it is the difference of two models.</summary>
    public virtual string? SummariseSlides(ReportFindings findings) =>
        new SlidesAnswer(protocol, findings.AllFigures, findings.Figures).DescribeEffect();

    // What is absent

    /// <summary>Says why the recipe never has a kind of figure; null if it can.</summary>
    public virtual string? FindOmission(FigureKind kind) => null;

    /// <summary>Says what a withheld figure needs.</summary>
    public string DescribeNeed(bool isHeldOut)
    {
        if (!protocol.Plan.Recipe.PermitsExactTotals)
        {
            var fewest = Math.Max(2, protocol.Reporting.MinimumCell);
            var ofGroup = isHeldOut ? $" {Tally.MinGroup} patients in all," : "";
            return $"The figure needs at least {fewest} of them,{ofGroup} and enough to stand out from the noise that protects patients.";
        }

        var group = isHeldOut ? protocol.Plan.Groups.HeldOut[0] : PatientGroup.Development;
        var needed = protocol.Plan.Methods[0].Tally!.CountNeeded(group);
        var inAll = isHeldOut ? $", and {Tally.MinGroup} patients in all" : "";
        return $"The figure needs at least {ExactBins.GetSmallestCell(protocol)} of them{inAll}. Totals with noise need about {needed}.";
    }

    /// <summary>Lists the glossary's entry for withheld results.</summary>
    public virtual IEnumerable<(string Term, string Meaning)> DefineWithheld()
    {
        if (protocol.Reporting.MinimumCell > 1)
            yield return ("Withheld", "Hidden because the result covers so few patients that one of them might be identified.");
    }
}
