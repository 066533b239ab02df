namespace Lamella.Federation;

/// <summary>
/// The tally under differential privacy: a few tables in which each test patient counts once. A patient either trains or is tested, so
/// the tables may cost as much as the training of their model. The AUC is that of the table of outcome and score: its concordant pairs
/// over its comparable pairs, where a pair within a bin counts half.
/// </summary>
internal sealed class PrivateCounts(StudyProtocol model, ScoreBins bins) : IOverallFigure
{
    /// <summary>Neither round costs more than its share of this many.</summary>
    public const int Rounds = 2;

    /// <summary>With fewer test patients, the curves would be mostly noise.</summary>
    public const int MinForCurves = 200;

    /// <summary>The ranges in the histogram of the logits, half of them on each side of 0.</summary>
    private const int Ranges = 48;

    private const double RangeWidth = 0.25;

    /// <summary>The interquartile range of the standard normal distribution.</summary>
    private const double NormalInterquartileRange = 1.349;

    /// <summary>Stands for a count of 0, so that a quantile can divide by it.</summary>
    private const double Negligible = 1e-9;

    /// <summary>Gets the histogram from which the bins follow. Sums of scores and squares would need far more noise.</summary>
    public static Tally DeclareScores() =>
        Tally.OfCounts(ScoreBins.Scores, round: 0, cells: Ranges, "1 at the range of the score", CountScores);

    /// <summary>Reads the centre and the deviation of the scores from their quartiles.</summary>
    public static BinScale ReadScale(TallyTotals totals, int bins)
    {
        // Counts that noise alone could give would pull the quartiles apart. The most negative count shows how far the noise reaches.
        var histogram = totals[ScoreBins.Scores];
        var noiseLevel = Math.Max(0, -histogram.Min());
        double[] counts = [.. histogram.Select(count => count > noiseLevel ? count : Negligible)];

        var median = GetQuantile(counts, 0.5);
        var interquartileRange = GetQuantile(counts, 0.75) - GetQuantile(counts, 0.25);
        return new BinScale(median, interquartileRange / NormalInterquartileRange, bins);
    }

    /// <summary>Gets the standard deviation of one hospital's noise on each count.</summary>
    /// <param name="sites">The number of hospitals in the attempt.</param>
    public double GetNoise(int sites)
    {
        // The first round has two tables: the patients, and their scores. The second has the bins, and one for each threshold.
        var thresholds = model.Analyses!.Thresholds?.Length ?? 0;
        var tables = Math.Max(2 * Rounds, 3 + thresholds);

        // Gaussian mechanism: a patient changes each table by 1, so the tables together cost tables / variance.
        var allowedCost = model.Plan.Guarantee!.GetStepCost() * PrivacySpec.Steps;
        var variance = tables / allowedCost;
        return Math.Sqrt(variance / PrivateGradient.CountHonest(model, sites));
    }

    public IEnumerable<Tally> Declare() => [];

    public Estimate? Read(TallyTotals totals, TallyTotals reference, int minimumCell)
    {
        var table = bins.ReadTable(totals, totals, 0);
        if (table.HasSmallClass(minimumCell, totals.CountNoise))
            return null;

        var pairs = table.CountPairs();
        var auc = pairs.Concordant / pairs.Comparable;

        // Delta method: one more patient in a cell changes the AUC by her residual over the number of pairs.
        var noiseVariance = 0.0;
        foreach (var cell in table.Cells)
        {
            var own = table.CountPairsWith(cell.Middle);
            var residual = own.Concordant - (auc * own.Comparable);
            noiseVariance += Math.Pow(totals.CountNoise * residual / pairs.Comparable, 2);
        }

        // The interval takes the sampling variance from the sizes of the classes (Hanley and McNeil 1982).
        return new Estimate(Math.Clamp(auc, 0, 1), SamplingVariance: 0, noiseVariance) { ClassSizes = [table.GetClassSizes()] };
    }

    private static double[] CountScores(TalliedPatients patients, TallyTotals earlier)
    {
        var counts = new double[Ranges];
        foreach (var probability in patients.Scored.Scores)
        {
            var range = (ScoreBins.ToLogit(probability) / RangeWidth) + (Ranges / 2);
            counts[(int)Math.Clamp(range, 0, Ranges - 1)]++;
        }

        return counts;
    }

    /// <summary>Gets the logit below which a share of the patients lies, by linear interpolation within its range.</summary>
    private static double GetQuantile(double[] counts, double share)
    {
        var remaining = share * counts.Sum();
        var range = 0;
        while (remaining > counts[range])
        {
            remaining -= counts[range];
            range++;
        }

        var place = range + (remaining / counts[range]);
        return (place - (Ranges / 2)) * RangeWidth;
    }
}
