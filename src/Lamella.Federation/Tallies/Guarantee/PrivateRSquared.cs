namespace Lamella.Federation;

/// <summary>
/// Tallies <c>R² = 1 - u</c>, with <c>u = sum(error²) / sum(deviation²)</c>. A patient's influence on a rough u is
/// <c>error² - u deviation²</c>, over the second sum. Outcomes and predictions are in declared spreads.
/// </summary>
internal sealed class PrivateRSquared(StudyProtocol model, bool isClinical) : PrivateFigure(isClinical)
{
    private const double CentrePart = 0.1, RoughPart = 0.25, SizePart = 0.025;

    /// <summary>The outcome, and the pair of squares, that a patient sends with the length 1.</summary>
    private const double MaxOutcome = 3, MaxSquares = 6;

    /// <summary>Influences are clipped at so many mean squared errors. Without outliers, that hardly moves their mean.</summary>
    private const double MaxInfluence = 3;

    /// <summary>
    /// If predictions are too high or too low for all patients, influences are skewed, and need a wider limit. The limit grows further
    /// with u, since such a shift is the usual cause of a negative R².
    /// </summary>
    private const double MaxSkewedInfluence = 5, MaxWidening = 1.8;

    /// <summary>The standard deviation of normal values, over the geometric mean of their sizes.</summary>
    private const double DeviationPerGeometricMean = 1.89;

    /// <summary>From so many patients times mu on, the noise is under half of its limit, and influences are clipped less.</summary>
    private const double LargeStudy = 900;

    /// <summary>Noise must not bring the rough variance, or u, below this share of its unit.</summary>
    private const double MinShare = 0.2;

    /// <summary>The correction for the noise on the mean holds while that is small. Beyond it, only the interval grows.</summary>
    private const double MaxInflation = 0.25;

    /// <summary>An outlier's squared error is above so many mean squared errors: her error is four times the usual one.</summary>
    private const double OutlierSquare = 16;

    /// <summary>The report names outliers if they exceed this share of the patients by so many standard deviations of the noise.</summary>
    private const double MaxOutlierShare = 0.004, OutlierMargin = 2.5;

    /// <summary>About how far clipping moves R², over the share of outliers. It is measured on skewed and heavy-tailed outcomes.</summary>
    private const double BiasPerOutlierShare = 6;

    /// <summary>The most of R² that is put down to outliers.</summary>
    private const double MaxCorrection = 0.5;

    /// <summary>An outlier divides her vector's length between her influence and the count, so the count costs no privacy.</summary>
    private static readonly double OutlierWeight = Math.Sqrt(0.5);

    private readonly Variable outcome = TallyPlan.ScaleOf(model);
    private readonly bool countsOutliers = model.Analyses?.CountOutliers is true;
    private readonly double mu = Math.Sqrt(model.Plan.Tariff!.UnitCost);

    /// <summary>The noise of the mean and the variance adds about a quarter.</summary>
    public override double UsualInfluence => 1.25 * UsualClip;

    private bool MeasuresScale => model.Analyses?.MeasureScale is true;

    private double UsualClip => MeasuresScale ? MaxSkewedInfluence : MaxInfluence;

    /// <summary>Gets the distance of the outcomes from the dictionary's typical value, which bounds the sum for their mean.</summary>
    private TypicalSize OutcomeSize => field ??= new(Name("outcome-size"), Words, (patient, _) => ToDeviation(Scale(patient)));

    private TypicalSize DeviationSize =>
        field ??= new(Name("deviation-size"), Words, (patient, totals) => ToDeviation(Scale(patient) - ReadMean(totals)));

    private TypicalSize ErrorSize => field ??= new(Name("error-size"), Words, (patient, _) => ToDeviation(GetError(patient)));

    public override IEnumerable<ReportSum> Declare(double share)
    {
        // A size is measured in the round before the sum that it bounds.
        var centreRound = MeasuresScale ? 1 : 0;
        var roughRound = MeasuresScale ? 3 : 1;
        var influencePart = 1 - CentrePart - RoughPart;
        if (MeasuresScale)
        {
            yield return OutcomeSize.Declare(centreRound - 1, SizePart * share);
            yield return DeviationSize.Declare(roughRound - 1, SizePart * share);
            yield return ErrorSize.Declare(roughRound - 1, SizePart * share);
            influencePart -= 3 * SizePart;
        }

        yield return new ReportSum(CentreName, centreRound, Cells: 1, CentrePart * share, Words)
        {
            Open = totals => patient => [Scale(patient) / GetOutcomeBound(totals)],
        };
        yield return new ReportSum(RoughName, roughRound, Cells: 2, RoughPart * share, Words) { Open = OpenSquares };
        yield return new ReportSum(InfluenceName, roughRound + 1, Cells: countsOutliers ? 2 : 1, influencePart * share, Words)
        {
            Open = OpenInfluence,
        };
    }

    public override Estimate Forecast(double[] outcomes, double noise)
    {
        const double UsualFigure = 0.3;
        var unexplained = 1 - UsualFigure;
        return new Estimate(UsualFigure, GetSamplingVariance(unexplained, outcomes.Sum()), Math.Pow(unexplained * noise, 2));
    }

    public override bool HasOutliers(TallyTotals totals, Func<string, double> getNoise) =>
        ReadOutlierShare(totals, discount: OutlierMargin * getNoise(InfluenceName)) > MaxOutlierShare;

    public override Estimate Read(TallyTotals totals, Func<string, double> getNoise, double relativeCountNoise)
    {
        var patients = CountPatients(totals);
        var (roughVariance, rough) = ReadRough(totals);
        var bound = GetClip(totals) * rough * roughVariance;
        var variance = RefineVariance(totals, rough, meanInfluence: bound * totals[InfluenceName][0] / patients);
        var relativeNoise = MaxSquares * ReadUnits(totals).Variance * getNoise(RoughName) / (patients * variance);
        var unit = bound / (patients * variance);
        var step = unit * totals[InfluenceName][0];

        // The noise on the mean adds its square to every squared deviation.
        var inflation = Math.Pow(GetOutcomeBound(totals) * getNoise(CentreName) / patients, 2) / variance;
        var unexplained = Math.Max(0, (rough + step) * (1 + Math.Min(inflation, MaxInflation)));

        // An outlier's influence is cut, so the model seems to explain a larger share than it does.
        var outliers = ReadOutlierShare(totals, discount: OutlierMargin * getNoise(InfluenceName));
        unexplained += Math.Max(0, 1 - unexplained) * Math.Min(MaxCorrection, BiasPerOutlierShare * outliers);

        // The influences are divided by a noisy sum of squares, and they are no longer symmetric if the step is long.
        // The factors of these second-order errors are empirical.
        var ofStep = step * (relativeNoise + 0.1);
        var relativeErrorNoise = MaxSquares * ReadUnits(totals).Error * getNoise(RoughName) / (patients * rough * roughVariance);
        var ofRoughVariance = 1.5 * Math.Pow(relativeNoise, 2) * Math.Max(unexplained, rough);
        var ofRoughSums = ofRoughVariance + (0.3 * Math.Pow(relativeErrorNoise, 2) * rough);
        var ofMean = Math.Sqrt(2) * inflation * unexplained;
        var ofClipping = 0.5 * unexplained * Math.Sqrt(Math.Abs(1 - unexplained) / patients);
        var ofOutliers = BiasPerOutlierShare * ReadOutlierShare(totals, discount: getNoise(InfluenceName));

        // Nothing bounds the size of the outliers, so they may leave the model without any use.
        if (HasOutliers(totals, getNoise))
            ofOutliers = Math.Max(ofOutliers, (1 - unexplained) / Interval.Z95);
        double[] errors = [unit * getNoise(InfluenceName), ofClipping, ofStep, ofRoughSums, ofMean, ofOutliers];
        return new Estimate(1 - unexplained, GetSamplingVariance(unexplained, patients), NoiseVariance: Vectors.Dot(errors, errors));
    }

    /// <summary>For normal values, the variance of R² is 4 R² u² / n (Olkin and Finn 1995). A useless model's R² varies too.</summary>
    private static double GetSamplingVariance(double unexplained, double patients)
    {
        var size = Math.Clamp(Math.Abs(1 - unexplained), 0.1, 1);
        return 4 * size * unexplained * unexplained / patients;
    }

    private static double ToDeviation(double value) => DeviationPerGeometricMean * Math.Abs(value);

    /// <summary>
    /// A rough variance that is too low would both call for a step to a higher R² and lengthen it. The mean squared error less the mean
    /// influence measures u times the variance, with noise of its own. The least-squares fit of both does not err with the step.
    /// </summary>
    private double RefineVariance(TallyTotals totals, double rough, double meanInfluence)
    {
        var means = ReadMeanSquares(totals);
        var units = ReadUnits(totals);

        // The noise on each mean square is in proportion to its unit.
        var weight = Math.Pow(units.Variance / units.Error, 2);
        var fitted = (means.Variance + (weight * rough * (means.Error - meanInfluence))) / (1 + (weight * rough * rough));
        return Math.Max(MinShare * units.Variance, fitted);
    }

    /// <summary>Gets where influences are clipped. If that grows with the root of the patients, both bias and noise shrink.</summary>
    private double GetClip(TallyTotals totals)
    {
        var clip = UsualClip;
        if (MeasuresScale)
            clip *= Math.Clamp(ReadRough(totals).Unexplained, 1, MaxWidening);
        if (!countsOutliers)
            return clip;
        return clip * Math.Sqrt(Math.Max(1, mu * CountPatients(totals) / LargeStudy));
    }

    private Func<ReportPatient, double[]> OpenSquares(TallyTotals totals)
    {
        var units = ReadUnits(totals);
        return patient =>
        {
            var squares = GetSquares(patient, totals);
            return Vectors.Multiply([squares.Variance / units.Variance, squares.Error / units.Error], 1 / MaxSquares);
        };
    }

    private Func<ReportPatient, double[]> OpenInfluence(TallyTotals totals)
    {
        var (variance, unexplained) = ReadRough(totals);
        var bound = GetClip(totals) * unexplained * variance;
        return patient =>
        {
            var squares = GetSquares(patient, totals);
            var influence = (squares.Error - (unexplained * squares.Variance)) / bound;
            if (!countsOutliers)
                return [influence];
            var isOutlier = squares.Error > OutlierSquare * unexplained * variance;
            return isOutlier ? [OutlierWeight * Math.Clamp(influence, -1, 1), OutlierWeight] : [influence, 0];
        };
    }

    /// <param name="discount">The part of their total that is put down to noise.</param>
    private double ReadOutlierShare(TallyTotals totals, double discount) =>
        countsOutliers ? Math.Max(0, totals[InfluenceName][1] - discount) / OutlierWeight / CountPatients(totals) : 0;

    private double GetOutcomeBound(TallyTotals totals) => MaxOutcome * (MeasuresScale ? OutcomeSize.Read(totals) : 1);

    private double ReadMean(TallyTotals totals) => GetOutcomeBound(totals) * totals[CentreName][0] / CountPatients(totals);

    /// <summary>Gets the expected sizes of both squares.</summary>
    private Squares ReadUnits(TallyTotals totals)
    {
        if (!MeasuresScale)
            return new Squares(1, 1);
        return new Squares(Math.Pow(DeviationSize.Read(totals), 2), Math.Pow(ErrorSize.Read(totals), 2));
    }

    private Squares ReadMeanSquares(TallyTotals totals)
    {
        var units = ReadUnits(totals);
        var means = Vectors.Multiply(totals[RoughName].AsSpan(), MaxSquares / CountPatients(totals));
        return new Squares(units.Variance * means[0], units.Error * means[1]);
    }

    private (double Variance, double Unexplained) ReadRough(TallyTotals totals)
    {
        var means = ReadMeanSquares(totals);
        var units = ReadUnits(totals);
        var variance = Math.Max(MinShare * units.Variance, means.Variance);
        return (variance, Math.Max(MinShare * units.Error / units.Variance, means.Error / variance));
    }

    private Squares GetSquares(ReportPatient patient, TallyTotals totals) =>
        new(Math.Pow(Scale(patient) - ReadMean(totals), 2), Math.Pow(GetError(patient), 2));

    private double GetError(ReportPatient patient) => Scale(patient) - ScoresOf(patient)[0];

    private double Scale(ReportPatient patient) => (patient.Outcome - outcome.Typical!.Value) / outcome.Spread!.Value;

    /// <summary>The square of a deviation from the mean, and that of an error; or their means.</summary>
    private readonly record struct Squares(double Variance, double Error);
}
