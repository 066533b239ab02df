namespace Lamella.Federation;

/// <summary>
/// The tally under differential privacy: a few tables in which each test patient counts once. A patient either trains or is tested, so
/// the tables may cost as much as the training of their model. The AUC follows from the table of outcome and score alone.
/// </summary>
internal sealed class PrivateCounts(StudyProtocol model, ScoreBins bins) : IOverallFigure
{
    /// <summary>Neither round costs more than its share of this many.</summary>
    public const int Rounds = 2;

    /// <summary>With fewer test patients, the curves would be mostly noise.</summary>
    public const int MinForCurves = 200;

    /// <summary>What a training hospital signs in place of its exact figures.</summary>
    public const string Withheld = "differential privacy";

    private const int Ranges = 48;

    /// <summary>The width of a range of logits.</summary>
    private const double Width = 0.25;

    /// <summary>The range between the quartiles of a normal distribution, in standard deviations.</summary>
    private const double Quartiles = 1.349;

    /// <summary>Gets the tally from which the bins follow. Sums of scores and squares would need far more noise.</summary>
    public static Tally DeclareScores() => new(ScoreBins.Scores, 0, Ranges, Tally.CountNoise, "1 at the range of the score", (p, _) =>
    {
        var counts = new double[Ranges];
        foreach (var score in p.Scored.Scores)
            counts[(int)Math.Clamp((ScoreBins.ToLogit(score) / Width) + (Ranges / 2), 0, Ranges - 1)]++;
        return counts;
    });

    /// <summary>Reads the centre and the deviation of the scores from their quartiles.</summary>
    public static BinScale ReadScale(TallyTotals totals, int bins)
    {
        // Counts that noise alone could give would pull the quartiles apart.
        var least = totals[ScoreBins.Scores].Min() is < 0 and var lowest ? -lowest : 0;
        double[] counts = [.. totals[ScoreBins.Scores].Select(count => count > least ? count : 1e-9)];
        double Quantile(double share)
        {
            var (range, left) = (0, share * counts.Sum());
            for (; left > counts[range]; range++)
                left -= counts[range];
            return (range + (left / counts[range]) - (Ranges / 2)) * Width;
        }

        return new BinScale(Quantile(0.5), (Quantile(0.75) - Quantile(0.25)) / Quartiles, bins);
    }

    /// <summary>Gets the standard deviation of one hospital's noise on each count.</summary>
    /// <param name="sites">The number of hospitals in the attempt.</param>
    public double GetNoise(int sites)
    {
        // The first round has two tables: the patients, and their scores. The second has the bins, and one for each threshold.
        var tables = Math.Max(2 * Rounds, 3 + (model.Analyses!.Thresholds?.Length ?? 0));
        return Math.Sqrt(tables / (model.Plan.Guarantee!.GetStepCost() * PrivacySpec.Steps) / PrivateGradient.CountHonest(model, sites));
    }

    public IEnumerable<Tally> Declare() => [];

    public Estimate? Read(TallyTotals totals, TallyTotals reference, int minimumCell)
    {
        var table = bins.ReadTable(totals, totals, 0);
        var (events, others, (right, pairs)) = (table.Count(isEvent: true), table.Count(isEvent: false), table.CompareAll());
        if (Math.Min(events, others) < Math.Max(2, minimumCell) + (totals.CountNoise * Math.Sqrt(table.Bins)))
            return null;
        var noise = table.Cells.Sum(cell => table.Compare(cell.Middle) is var own
            ? Math.Pow(totals.CountNoise * (own.Right - (right / pairs * own.Pairs)) / pairs, 2) : 0);
        return new Estimate(Math.Clamp(right / pairs, 0, 1), 0, noise) { Sizes = [(events, others)] };
    }
}
