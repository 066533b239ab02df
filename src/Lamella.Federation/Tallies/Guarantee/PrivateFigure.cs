namespace Lamella.Federation;

/// <summary>
/// Tallies a model's first metric as a one-step estimator. Two cheap rounds give a rough figure, and the third adds each patient's
/// influence on it. The errors of the rough figure then matter only in the second order.
/// </summary>
internal abstract class PrivateFigure(bool isClinical)
{
    public string InfluenceName => Name("influence");

    /// <summary>Gets roughly the figure's noise, times the patients of the rarest outcome, over the noise on the influences.</summary>
    public abstract double UsualInfluence { get; }

    protected string CentreName => Name("centre");

    protected string RoughName => Name("rough");

    protected string Words => isClinical ? "the accuracy of the clinical data alone" : "the accuracy of the model";

    public static PrivateFigure Create(StudyProtocol model, bool isClinical) =>
        model.Task is RegressionTask ? new PrivateRSquared(model, isClinical) : new PrivateConcordance(model, isClinical);

    /// <param name="share">What the sums cost together.</param>
    public abstract IEnumerable<ReportSum> Declare(double share);

    /// <summary>Gets a usual figure for some patients, with the standard deviation of its noise.</summary>
    /// <param name="outcomes">As <see cref="PrivateTally.ReadOutcomes"/> has them.</param>
    public abstract Estimate Forecast(double[] outcomes, double noise);

    /// <summary>Reads the figure. The less the totals say, the wider its interval is.</summary>
    /// <param name="getNoise">Gets the standard deviation of the noise on a total, by its name.</param>
    /// <param name="relativeCountNoise">That of the rarest outcome's count, over this count.</param>
    public abstract Estimate Read(TallyTotals totals, Func<string, double> getNoise, double relativeCountNoise);

    /// <summary>Gets whether limiting each patient's influence makes the figure uncertain. Ranks have no outliers.</summary>
    public virtual bool HasOutliers(TallyTotals totals, Func<string, double> getNoise) => false;

    protected static double CountPatients(TallyTotals totals) => PrivateTally.ReadOutcomes(totals).Sum();

    protected double[] ScoresOf(ReportPatient patient) => isClinical ? patient.Clinical : patient.Model;

    protected string Name(string sum) => isClinical ? $"clinical-{sum}" : sum;
}
