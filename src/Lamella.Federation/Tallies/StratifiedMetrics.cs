namespace Lamella.Federation;

/// <summary>The figures that compare only patients of the same hospital: the model's metric, and its differences from others.</summary>
internal sealed class StratifiedMetrics
{
    private readonly StudyProtocol model;
    private readonly ScoreBins bins;

    public StratifiedMetrics(StudyProtocol model, ScoreBins bins)
    {
        this.model = model;
        this.bins = bins;
        Within = new WithinFigure("within", "the hospital's figure", patients => [GetPart(patients.Scored)]);

        // The other model's R2 has no lower limit, so the difference has no upper one.
        var limit = model.Task is RegressionTask ? double.PositiveInfinity : 1;
        OverOwn = new WithinFigure("over-own", "the hospital's difference from its own model", CompareWithOwn) { MaxValue = limit };
        BesideOwn = new WithinFigure("beside-own", "the hospital's figure", MeasureBesideOwn) { HasSizes = false };
        if (model.Inputs.Bags is null || model.IsEvaluation)
            return;
        OverClinical = new("over-clinical", "the hospital's difference from the clinical model", CompareWithClinical)
        {
            MaxValue = limit,
        };
    }

    public WithinFigure Within { get; }

    public WithinFigure OverOwn { get; }

    /// <summary>Gets the model's metric on the pairs of patients behind <see cref="OverOwn"/>.</summary>
    public WithinFigure BesideOwn { get; }

    /// <summary>Gets the difference from the study's model on clinical variables alone; null unless the model reads slides.</summary>
    public WithinFigure? OverClinical { get; }

    /// <summary>Lists the tallies of a group. Held-out patients test no hospital's own model.</summary>
    public IEnumerable<Tally> Declare(PatientGroup group)
    {
        WithinFigure?[] figures = group == PatientGroup.Development ? [Within, OverOwn, BesideOwn, OverClinical] : [Within, OverClinical];
        return figures.OfType<WithinFigure>().SelectMany(figure => figure.Declare());
    }

    /// <summary>Gets what some patients of one hospital add to the model's metric.</summary>
    public HospitalPart GetPart(ScoredPatients patients) => HospitalPart.Of(model.Task, patients, bins.Scale);

    private List<HospitalPart> CompareWithOwn(TalliedPatients patients) => PairWithOwn(patients).ConvertAll(pair => pair.Difference);

    private List<HospitalPart> MeasureBesideOwn(TalliedPatients patients) => PairWithOwn(patients).ConvertAll(pair => pair.Federated);

    private List<Pair> PairWithOwn(TalliedPatients patients)
    {
        // Knowing its hospital's mean outcome is a real merit of an own model, so this comparison keeps the whole error.
        if (model.Task is RegressionTask)
            return Compare(patients, patients.Own, scored => HospitalPart.OfUncentredRSquared(scored, bins.Scale), isByFold: false);

        // A small hospital's own intercept differs by fold, against the patients who are left out. So ranks are compared within folds.
        return Compare(patients, patients.Own, GetPart, isByFold: true);
    }

    private List<HospitalPart> CompareWithClinical(TalliedPatients patients) =>
        Compare(patients, patients.Clinical, GetPart, isByFold: false).ConvertAll(pair => pair.Difference);

    private static List<Pair> Compare(TalliedPatients patients, float[]? otherScores, Func<ScoredPatients, HospitalPart> getPart,
        bool isByFold)
    {
        if (otherScores is null || !Array.TrueForAll(otherScores, float.IsFinite))
            return [];

        var federated = patients.Scored;
        var other = new ScoredPatients(federated.Outcome, otherScores, federated.Outputs, federated.Time);
        var pairs = new List<Pair>();
        foreach (var rows in Enumerable.Range(0, federated.Count).GroupBy(row => isByFold ? patients.FoldOf(row) : 0))
        {
            var ofFederated = getPart(federated.Take([.. rows]));
            var ofOther = getPart(other.Take([.. rows]));
            pairs.Add(new Pair(ofFederated, ofFederated.Subtract(ofOther)));
        }

        return pairs;
    }

    private sealed record Pair(HospitalPart Federated, HospitalPart Difference);
}
