namespace Lamella.Federation;

/// <summary>
/// Tallies <c>R² = 1 - u</c>, with <c>u = sum(error²) / sum(deviation²)</c>. A patient's influence on a rough u is
/// <c>error² - u deviation²</c>, over the second sum. Outcomes and predictions are in declared spreads.
/// </summary>
internal sealed class PrivateRSquared(StudyProtocol model, bool isClinical) : PrivateFigure(isClinical)
{
    private const double CentrePart = 0.1, RoughPart = 0.25;

    /// <summary>The outcome, and the pair of squares, that a patient sends with the length 1.</summary>
    private const double MaxOutcome = 3, MaxSquares = 6;

    /// <summary>Influences are clipped at so many mean squared errors. Without outliers, that hardly moves their mean.</summary>
    private const double MaxInfluence = 3;

    /// <summary>From so many patients times mu on, the noise is under half of its limit, and influences are clipped less.</summary>
    private const double LargeStudy = 900;

    /// <summary>Noise must not bring the rough variance, or u, near 0.</summary>
    private const double MinVariance = 0.2, MinUnexplained = 0.2;

    /// <summary>R² divides by the outcome's variance, which must therefore be over three times its noise.</summary>
    private const double MaxRelativeNoise = 0.3;

    /// <summary>An outlier's squared error is above so many mean squared errors: her error is four times the usual one.</summary>
    private const double OutlierSquare = 16;

    /// <summary>R² is withheld if the outliers exceed this share of the patients by so many standard deviations of the noise.</summary>
    private const double MaxOutlierShare = 0.004, OutlierMargin = 2.5;

    /// <summary>About how far clipping moves R², over the share of outliers. It is measured on skewed and heavy-tailed outcomes.</summary>
    private const double BiasPerOutlierShare = 6;

    /// <summary>An outlier divides her vector's length between her influence and the count, so the count costs no privacy.</summary>
    private static readonly double OutlierWeight = Math.Sqrt(0.5);

    private readonly Variable outcome = TallyPlan.ScaleOf(model);
    private readonly bool countsOutliers = model.Analyses?.CountOutliers is true;
    private readonly double mu = Math.Sqrt(model.Plan.Guarantee!.GetCost());

    /// <summary>The noise of the mean and the variance adds about a quarter.</summary>
    public override double UsualInfluence => 1.25 * MaxInfluence;

    public override IEnumerable<ReportSum> Declare(double share)
    {
        yield return new ReportSum(CentreName, Round: 0, Cells: 1, CentrePart * share, Words)
        {
            Open = _ => patient => [Scale(patient) / MaxOutcome],
        };
        yield return new ReportSum(RoughName, Round: 1, Cells: 2, RoughPart * share, Words)
        {
            Open = totals => patient => Vectors.Multiply(GetSquares(patient, totals), 1 / MaxSquares),
        };
        yield return new ReportSum(InfluenceName, Round: 2, Cells: countsOutliers ? 2 : 1, (1 - CentrePart - RoughPart) * share, Words)
        {
            Open = OpenInfluence,
        };
    }

    public override bool HasOutliers(TallyTotals totals, Func<string, double> getNoise) =>
        ReadOutlierShare(totals, discount: OutlierMargin * getNoise(InfluenceName)) > MaxOutlierShare;

    public override Estimate? Read(TallyTotals totals, Func<string, double> getNoise, double relativeCountNoise)
    {
        var patients = CountPatients(totals);
        var (roughVariance, rough) = ReadRough(totals);
        var bound = GetClip(totals) * rough * roughVariance;
        var variance = RefineVariance(totals, rough, meanInfluence: bound * totals[InfluenceName][0] / patients);
        var relativeNoise = MaxSquares * getNoise(RoughName) / (patients * variance);
        if (relativeNoise > MaxRelativeNoise || HasOutliers(totals, getNoise))
            return null;

        var unit = bound / (patients * variance);
        var step = unit * totals[InfluenceName][0];

        // The noise on the mean adds its square to every squared deviation.
        var inflation = Math.Pow(MaxOutcome * getNoise(CentreName) / patients, 2) / variance;
        var unexplained = Math.Max(0, (rough + step) * (1 + inflation));

        // The influences are divided by a noisy sum of squares, and they are no longer symmetric if the step is long.
        // The factors of these second-order errors are empirical.
        var ofStep = step * (relativeNoise + 0.1);
        var ofRoughSums = 1.5 * relativeNoise * relativeNoise * unexplained;
        var ofMean = Math.Sqrt(2) * inflation * unexplained;
        var ofClipping = 0.5 * unexplained * Math.Sqrt(Math.Abs(1 - unexplained) / patients);
        var ofOutliers = BiasPerOutlierShare * ReadOutlierShare(totals, discount: getNoise(InfluenceName));
        double[] errors = [unit * getNoise(InfluenceName), ofClipping, ofStep, ofRoughSums, ofMean, ofOutliers];

        // The variance of R² for normal values is 4 R² u² / n (Olkin and Finn 1995). A useless model's R² varies too.
        var sampling = 4 * Math.Max(0.1, Math.Abs(1 - unexplained)) * unexplained * unexplained / patients;
        return new Estimate(1 - unexplained, sampling, NoiseVariance: Vectors.Dot(errors, errors));
    }

    /// <summary>
    /// A rough variance that is too low would both call for a step to a higher R² and lengthen it. The mean squared error less the mean
    /// influence measures u times the variance, with noise of its own. The least-squares fit of both does not err with the step.
    /// </summary>
    private double RefineVariance(TallyTotals totals, double rough, double meanInfluence)
    {
        var means = ReadMeanSquares(totals);
        var fitted = (means[0] + (rough * (means[1] - meanInfluence))) / (1 + (rough * rough));
        return Math.Max(MinVariance, fitted);
    }

    /// <summary>Gets where influences are clipped. If that grows with the root of the patients, both bias and noise shrink.</summary>
    private double GetClip(TallyTotals totals)
    {
        if (!countsOutliers)
            return MaxInfluence;
        return MaxInfluence * Math.Sqrt(Math.Max(1, mu * CountPatients(totals) / LargeStudy));
    }

    private Func<ReportPatient, double[]> OpenInfluence(TallyTotals totals)
    {
        var (variance, unexplained) = ReadRough(totals);
        var bound = GetClip(totals) * unexplained * variance;
        return patient =>
        {
            var squares = GetSquares(patient, totals);
            var influence = Vectors.Dot(squares, [-unexplained, 1]) / bound;
            if (!countsOutliers)
                return [influence];
            var isOutlier = squares[1] > OutlierSquare * unexplained * variance;
            return isOutlier ? [OutlierWeight * Math.Clamp(influence, -1, 1), OutlierWeight] : [influence, 0];
        };
    }

    /// <param name="discount">The part of their total that is put down to noise.</param>
    private double ReadOutlierShare(TallyTotals totals, double discount) =>
        countsOutliers ? Math.Max(0, totals[InfluenceName][1] - discount) / OutlierWeight / CountPatients(totals) : 0;

    private double[] ReadMeanSquares(TallyTotals totals) =>
        Vectors.Multiply(totals[RoughName].AsSpan(), MaxSquares / CountPatients(totals));

    private (double Variance, double Unexplained) ReadRough(TallyTotals totals)
    {
        var means = ReadMeanSquares(totals);
        var variance = Math.Max(MinVariance, means[0]);
        return (variance, Math.Max(MinUnexplained, means[1] / variance));
    }

    /// <summary>Gets the squares of a patient's deviation from the mean, and of her error.</summary>
    private double[] GetSquares(ReportPatient patient, TallyTotals totals)
    {
        var mean = MaxOutcome * totals[CentreName][0] / CountPatients(totals);
        return [Math.Pow(Scale(patient) - mean, 2), Math.Pow(Scale(patient) - ScoresOf(patient)[0], 2)];
    }

    private double Scale(ReportPatient patient) => (patient.Outcome - outcome.Typical!.Value) / outcome.Spread!.Value;
}
