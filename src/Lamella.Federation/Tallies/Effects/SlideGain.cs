namespace Lamella.Federation;

/// <summary>
/// Tallies what the slide score s tells beyond all clinical data. Within hospitals, the outcome is regressed on <c>s - m</c>, m and c:
/// m is the <see cref="ClinicalMirror"/> of s, and c is the clinical model's out-of-fold score. The first coefficient is that of s,
/// adjusted for both.
/// <para>c alone is not enough. It is estimated with error, and slides that mirror one variable would correct that error. With m, the
/// bias is only the product of the errors of m and c (Robinson 1988; Chernozhukov et al. 2018).</para>
/// </summary>
internal sealed class SlideGain
{
    private const int Terms = 3;

    /// <summary>The unit of c, in which clipping leaves the logits of a strong clinical model as they are.</summary>
    private const double ClinicalUnit = 2;

    private readonly StudyProtocol model;
    private readonly ScoreBins bins;
    private readonly ImmutableArray<FoldScale> scores;

    public SlideGain(StudyProtocol model, ScoreBins bins)
    {
        this.model = model;
        this.bins = bins;
        var outputs = Enumerable.Range(0, model.Task.Outputs).ToList();
        scores = [.. outputs.Select(output => FoldScale.OfSlides(model, output))];
        Mirror = new ClinicalMirror(model, scores);
        Fits = [.. outputs.Select(CreateFit)];
    }

    public ClinicalMirror Mirror { get; }

    /// <summary>Gets the regression of each output. One of several classes is compared with all others.</summary>
    public ImmutableArray<IScoreFit> Fits { get; }

    /// <summary>Gets whether a model's output is the sum of a part from the slides and one from clinical data.</summary>
    public static bool AppliesTo(StudyProtocol model) =>
        model.Inputs.HasSlidesAndClinical && (!model.Plan.HasNetwork || model.Inputs.Fusion == Fusion.Late);

    public IEnumerable<Tally> Declare() =>
        [.. scores.SelectMany(score => score.Declare()), .. Mirror.Declare(), .. Fits.SelectMany(fit => fit.Declare())];

    private IScoreFit CreateFit(int output)
    {
        const int FirstRound = ClinicalMirror.Round + 1;
        var name = $"slide-gain-{output + 1}";
        List<double[]> ListRows(TalliedPatients patients, TallyTotals earlier) => ListDesignRows(patients, earlier, output);

        if (model.Task is RegressionTask)
            return new LinearFit(name, FirstRound, Terms, bins, ListRows);
        return new StratifiedFit(name, model, [.. Enumerable.Repeat(FitTerm.Score, Terms)], ListRows)
        {
            FirstRound = FirstRound,
            Output = output,
            HasNuisanceTerms = true,
        };
    }

    private List<double[]> ListDesignRows(TalliedPatients patients, TallyTotals earlier, int output)
    {
        var slides = scores[output].Standardise(patients, earlier);
        var mirrored = Mirror.Predict(patients, earlier, output);
        var clinical = LeastSquares.Centre(GetClinicalScores(patients, output));
        var rows = new List<double[]>();
        for (var row = 0; row < slides.Length; row++)
        {
            double[] terms = [slides[row] - mirrored[row], mirrored[row], clinical[row] / ClinicalUnit];
            rows.Add(Array.ConvertAll(terms, FoldScale.Clip));
        }

        return rows;
    }

    private double[] GetClinicalScores(TalliedPatients patients, int output)
    {
        double[] Transform(float[] all) => Array.ConvertAll(patients.SelectOutput(all, output), bins.TransformScore);

        if (patients.Clinical is { } clinical && clinical.All(float.IsFinite))
            return Transform(clinical);

        // Without a clinical model, this model's own clinical part takes its place.
        return [.. Transform(patients.Scored.Scores).Zip(Transform(patients.OfSlides!), (whole, slides) => whole - slides)];
    }
}
