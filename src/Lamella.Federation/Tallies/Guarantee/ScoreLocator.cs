namespace Lamella.Federation;

/// <summary>
/// Finds the centre and the spread of any model's scores from two noisy histograms. The second magnifies what the first has found. A
/// patient is in one cell however many there are, so fine cells cost nothing.
/// </summary>
/// <param name="select">Gets the function that reads the earlier totals, and then gives a patient's score for each output.</param>
internal sealed class ScoreLocator(string name, int outputs, string words, Func<TallyTotals, Func<ReportPatient, double[]>> select)
{
    public const int Rounds = 2;
    private const int Cells = 64;

    /// <summary>A histogram reaches so many deviations to each side. Its outer cells are open.</summary>
    private const double Reach = 5;

    /// <summary>The first one reaches to log odds of 16.</summary>
    private static readonly BinScale Widest = new(Mean: 0, Deviation: 3.2, Bins: 1);

    /// <summary>The deviations that are tried, in cells. A narrower one cannot be told from its neighbours.</summary>
    private static readonly double[] Widths = [.. Enumerable.Range(0, 20).Select(step => 0.5 * Math.Pow(1.25, step))];

    public IEnumerable<ReportSum> Declare(double share) => Enumerable.Range(0, Rounds).Select(round =>
        new ReportSum(NameOf(round), round, outputs * Cells, share / Rounds, words)
        {
            Open = totals =>
            {
                var scales = Read(totals, round);
                var read = select(totals);
                return patient => [.. read(patient).Zip(scales, FindCell).SelectMany(cell => Vectors.Indicate(Cells, cell))];
            },
        });

    /// <summary>Reads the mean and the deviation of each output.</summary>
    public List<BinScale> Read(TallyTotals totals, int finishedRounds = Rounds)
    {
        var scales = Enumerable.Repeat(Widest, outputs).ToList();
        for (var round = 0; round < finishedRounds; round++)
        {
            // A patient has 1 in the histogram of each output, so the sum has shortened her vector by √outputs.
            var patients = PrivateTally.ReadOutcomes(totals).Sum() / Math.Sqrt(outputs);
            scales = [.. totals[NameOf(round)].Chunk(Cells).Zip(scales, (counts, scale) => Fit(counts, patients, scale))];
        }

        return scales;
    }

    private static double GetWidth(BinScale scale) => 2 * Reach * scale.Deviation / Cells;

    private static double FindCell(double score, BinScale scale) =>
        Math.Floor(Math.Clamp(((score - scale.Mean) / GetWidth(scale)) + (Cells / 2), 0, Cells - 1));

    /// <summary>Finds the bell-shaped distribution of all patients that is nearest to the counts, by least squares.</summary>
    private static BinScale Fit(double[] counts, double patients, BinScale scale)
    {
        var centres = Enumerable.Range(0, (2 * Cells) + 1).Select(half => half / 2.0);
        var best = centres.SelectMany(_ => Widths, (centre, width) => new BinScale(centre, width, Bins: 1)).MinBy(SumSquaredErrors);
        return new BinScale(scale.Mean + ((best.Mean - (Cells / 2)) * GetWidth(scale)), best.Deviation * GetWidth(scale), Bins: 1);

        double SumSquaredErrors(BinScale bell)
        {
            var squares = 0.0;
            var below = 0.0;
            for (var cell = 0; cell < Cells; cell++)
            {
                var upTo = cell == Cells - 1 ? 1 : bell.PlaceOf(cell + 1);
                var error = counts[cell] - (patients * (upTo - below));
                squares += error * error;
                below = upTo;
            }

            return squares;
        }
    }

    private string NameOf(int round) => $"{name}-{round + 1}";
}
