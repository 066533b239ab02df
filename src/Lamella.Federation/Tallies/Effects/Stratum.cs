namespace Lamella.Federation;

/// <summary>
/// Calculates the gradient and the information of one hospital's likelihood. Only its own patients are compared with each other, so its
/// baseline risk neither matters nor leaves.
/// </summary>
internal sealed class Stratum(IReadOnlyList<FitRow> rows, double[] coefficients)
{
    /// <summary>An intercept that is fitted on fewer patients inflates the coefficients, so they get the conditional likelihood.</summary>
    public const int MinForIntercept = 50;

    /// <summary>Keeps a product of the risks of all patients of a small hospital finite.</summary>
    private const double MaxLogRisk = 12;

    private const int InterceptHalvings = 50;

    private readonly int width = coefficients.Length, events = rows.Count(row => row.IsEvent);
    private readonly double[] risks =
        [.. rows.Select(row => Math.Exp(Math.Clamp(row.Terms.Zip(coefficients, (x, b) => x * b).Sum(), -MaxLogRisk, MaxLogRisk)))];

    /// <summary>Gets the gradient, and then the lower triangle of the information by rows.</summary>
    public static int CountCells(int width) => width + (width * (width + 1) / 2);

    /// <summary>Derives Cox's partial likelihood, with Breslow's rule for ties.</summary>
    public double[] DeriveCox()
    {
        var (cells, atRisk) = (SumEvents(), new Moments(width));
        foreach (var tied in rows.Index().GroupBy(row => row.Item.Time).OrderByDescending(group => group.Key))
        {
            foreach (var (i, row) in tied)
                atRisk.Add(Moments.One(width), row.Terms, risks[i]);
            atRisk.Expect(cells, tied.Count(row => row.Item.IsEvent));
        }

        return cells;
    }

    public double[] DeriveLogistic() => events == 0 || events == rows.Count ? new double[CountCells(width)]
        : rows.Count < MinForIntercept ? DeriveConditional() : DeriveWithIntercept();

    /// <summary>Sums over all sets of as many patients as have the outcome (Gail et al. 1981).</summary>
    private double[] DeriveConditional()
    {
        Moments[] sets = [Moments.One(width), .. Enumerable.Range(0, events).Select(_ => new Moments(width))];
        foreach (var (i, row) in rows.Index())
        {
            for (var size = Math.Min(i + 1, events); size > 0; size--)
                sets[size].Add(sets[size - 1], row.Terms, risks[i]);
        }

        var cells = SumEvents();
        sets[events].Expect(cells, 1);
        return cells;
    }

    private double[] DeriveWithIntercept()
    {
        var (low, high) = (-3 * MaxLogRisk, 3 * MaxLogRisk);
        double[] ProbabilitiesAt(double intercept) => Array.ConvertAll(risks, risk => risk / (risk + Math.Exp(-intercept)));
        for (var i = 0; i < InterceptHalvings; i++)
            (low, high) = ProbabilitiesAt((low + high) / 2).Sum() < events ? ((low + high) / 2, high) : (low, (low + high) / 2);
        var (cells, spread) = (new double[CountCells(width)], new Moments(width));
        var probabilities = ProbabilitiesAt(low);
        foreach (var (row, p) in rows.Zip(probabilities))
            spread.Add(Moments.One(width), row.Terms, p * (1 - p));
        spread.Expect(cells, spread.Weight);
        for (var j = 0; j < width; j++)
            cells[j] = rows.Zip(probabilities, (row, p) => ((row.IsEvent ? 1 : 0) - p) * row.Terms[j]).Sum();
        return cells;
    }

    private double[] SumEvents() =>
    [
        .. Enumerable.Range(0, CountCells(width)).Select(j => j < width ? rows.Where(row => row.IsEvent).Sum(row => row.Terms[j]) : 0),
    ];

    /// <summary>The weighted sums of 1, of the terms and of their products, over some sets of patients.</summary>
    private sealed class Moments(int width)
    {
        private readonly double[] sums = new double[CountCells(width)];

        public double Weight { get; private set; }

        /// <summary>Gets those of the empty set.</summary>
        public static Moments One(int width) => new(width) { Weight = 1 };

        /// <summary>Adds the sets that a further patient forms with each of some sets.</summary>
        public void Add(Moments sets, double[] terms, double risk)
        {
            for (int j = 0, cell = width; j < width; j++)
            {
                sums[j] += risk * (sets.sums[j] + (terms[j] * sets.Weight));
                for (var k = 0; k <= j; k++, cell++)
                    sums[cell] += risk * (sets.sums[cell] + (terms[j] * sets.sums[k])
                        + (terms[k] * (sets.sums[j] + (terms[j] * sets.Weight))));
            }

            Weight += risk * sets.Weight;
        }

        /// <summary>Takes a multiple of the mean from a gradient, and adds that of the covariance to the information.</summary>
        public void Expect(double[] cells, double times)
        {
            for (int j = 0, cell = width; j < width; j++)
            {
                cells[j] -= times * sums[j] / Weight;
                for (var k = 0; k <= j; k++, cell++)
                    cells[cell] += times * ((sums[cell] / Weight) - (sums[j] / Weight * (sums[k] / Weight)));
            }
        }
    }
}
