namespace Lamella.Federation;

/// <summary>
/// Tests whether the slides add to the clinical data, by the generalised covariance measure (Shah and Peters 2020). Each patient adds the
/// product of her residual under the clinical model and the part of her slides' score that the clinical columns do not predict. Its mean
/// is 0 if the slides add nothing and either of the two is right.
/// </summary>
/// <remarks>
/// Two cheap rounds first centre both factors, over the group and then at each hospital. A model that only recognises a hospital with more
/// events then adds nothing: what remains is the product of two small errors.
/// </remarks>
internal sealed class PrivateSlideTest(StudyProtocol model)
{
    private const string MeansName = "slides-means", HospitalsName = "slides-hospitals", ProductsName = "slides-products";
    public const string Words = "whether the slides add to the clinical data";
    private const string HospitalWords = "each hospital's held-out patients and their mean residual and slide score";
    private const double MeansPart = 0.08, HospitalsPart = 0.2;

    /// <summary>Residuals and scores count up to these sizes.</summary>
    private const double MaxResidual = 0.75, MaxScore = 1.25;

    /// <summary>Scores count for a mean up to this size.</summary>
    private const double MaxCentred = 2;

    /// <summary>The usual standard deviation of the hospitals' mean scores.</summary>
    private const double ScoreBetweenHospitals = 0.8;

    /// <summary>A product t is sent as <c>(t, t² / 2)</c> over this length.</summary>
    private static readonly double PairLength = Math.Sqrt(1.25);

    /// <summary>A vector with two parts gives each this length.</summary>
    private static readonly double Half = Math.Sqrt(0.5);

    /// <summary>One with three parts gives each this length.</summary>
    private static readonly double Third = Math.Sqrt(1.0 / 3);

    private readonly int outputs = model.Task.Outputs;

    /// <summary>The usual standard deviation of the hospitals' bounded mean residuals. A number's residuals are larger.</summary>
    private readonly double residualBetweenHospitals = model.Task is RegressionTask ? 0.3 : 0.2;

    /// <summary>Gets the cells of a hospital: its patients, their residuals and their scores.</summary>
    private int HospitalCells => 1 + (2 * outputs);

    public IEnumerable<ReportSum> Declare(double share)
    {
        yield return new ReportSum(MeansName, Round: 0, 2 * outputs, MeansPart * share, Words)
        {
            Open = _ => patient =>
                [.. Bound(patient.ClinicalResiduals, MaxResidual, Half), .. Bound(patient.Unexplained, MaxCentred, Half)],
        };
        yield return new ReportSum(HospitalsName, Round: 1, model.Sites.Length * HospitalCells, HospitalsPart * share, HospitalWords)
        {
            Open = totals => patient =>
            {
                var cells = new double[model.Sites.Length * HospitalCells];
                double[] own = [1, .. Centre(patient, totals)];
                Vectors.Multiply(own, Third).CopyTo(cells, patient.Hospital * HospitalCells);
                return cells;
            },
        };

        // Hospitals do not know the noise of all, so they assume that of two.
        var hospitalNoise = Math.Sqrt(2) * BoundedSum.GetNoise(HospitalsPart * share, model.Plan.Tariff!.UnitCost);
        yield return new ReportSum(ProductsName, Round: 2, Cells: 2, (1 - MeansPart - HospitalsPart) * share, Words)
        {
            Open = totals => patient =>
            {
                var factors = Subtract(Centre(patient, totals), ReadHospitalMeans(totals, patient.Hospital, hospitalNoise));
                var product = Vectors.Dot(factors.AsSpan(0, outputs), factors.AsSpan(outputs)) * MaxCentred / MaxScore;
                product = Math.Clamp(product, -1, 1);
                return [product / PairLength, product * product / 2 / PairLength];
            },
        };
    }

    /// <param name="getNoise">Gets the standard deviation of the noise on a total, by its name.</param>
    public SlideTestResult Read(TallyTotals totals, Func<string, double> getNoise, int hospitals)
    {
        var noise = PairLength * getNoise(ProductsName);
        var patients = PrivateTally.ReadOutcomes(totals).Sum();

        // Too small a variance would give false answers, so it is raised by half of its noise. Few studies have squares below the floor.
        const double MinSquare = 0.04;
        var squares = Math.Max(MinSquare * patients, (2 * PairLength * totals[ProductsName][1]) + noise);

        // The noise on a hospital's summed scores meets the mean residual there.
        var ofCentring = residualBetweenHospitals * getNoise(HospitalsName) * MaxCentred / (Half * MaxScore);
        var largeHospitals = Math.Min(hospitals, Math.Ceiling(patients / Tally.MinGroup));
        var error = Math.Sqrt(squares + (noise * noise) + (largeHospitals * ofCentring * ofCentring));
        return new SlideTestResult(PairLength * totals[ProductsName][0] / error, error / Math.Sqrt(patients * squares));
    }

    /// <summary>Divides a vector by a bound, shortens it to 1, and gives it a new unit.</summary>
    private static double[] Bound(double[] vector, double bound, double unit) =>
        Vectors.Multiply(Vectors.Clip(Vectors.Multiply(vector, 1 / bound)), unit);

    private static double[] Subtract(double[] vector, double[] other) => Vectors.Add(vector, Vectors.Multiply(other, -1));

    /// <summary>Reads the means of the bounded residuals, and then those of the bounded scores.</summary>
    private static double[] ReadMeans(TallyTotals totals) =>
        Vectors.Multiply(totals[MeansName].AsSpan(), 1 / (Half * PrivateTally.ReadOutcomes(totals).Sum()));

    /// <summary>Gets a patient's residuals and then her scores, each centred over the group and at most 1 long.</summary>
    private double[] Centre(ReportPatient patient, TallyTotals totals)
    {
        var means = ReadMeans(totals);
        var residuals = Subtract(Bound(patient.ClinicalResiduals, MaxResidual, 1), means[..outputs]);
        var scores = Subtract(patient.Unexplained, Vectors.Multiply(means.AsSpan(outputs), MaxCentred));
        return [.. Vectors.Clip(residuals), .. Bound(scores, MaxCentred * Math.Sqrt(outputs), 1)];
    }

    /// <summary>Estimates a hospital's means of these. The smaller it is, the nearer they stay to 0.</summary>
    private double[] ReadHospitalMeans(TallyTotals totals, int hospital, double noise)
    {
        var cells = totals[HospitalsName].AsSpan(hospital * HospitalCells, HospitalCells);
        var patients = Math.Max(0, cells[0] / Third);
        var doubt = noise * MaxCentred / (Half * ScoreBetweenHospitals);
        return Vectors.Multiply(cells[1..], patients / Third / ((patients * patients) + (doubt * doubt)));
    }
}

/// <param name="Z">The statistic, which is about standard normal if the slides add nothing.</param>
/// <param name="CorrelationError">Its standard error as a partial correlation of the slides' score with the outcome.</param>
internal readonly record struct SlideTestResult(double Z, double CorrelationError);
