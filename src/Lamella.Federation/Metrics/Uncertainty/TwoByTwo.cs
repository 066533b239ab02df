namespace Lamella.Federation;

/// <summary>Counts of two groups, with and without a property.</summary>
/// <param name="With">Members of the first group with it.</param>
/// <param name="Without">Members of the first group without it.</param>
/// <param name="OthersWith">Members of the second group with it.</param>
/// <param name="OthersWithout">Members of the second group without it.</param>
internal sealed record TwoByTwo(double With, double Without, double OthersWith, double OthersWithout)
{
    /// <summary>
    /// Gets how many times the variance of the odds ratio is that of independent members: above 1 if members come in groups that are alike.
    /// </summary>
    public double DesignEffect { get; init; } = 1;

    /// <summary>Gets the number of members of both groups.</summary>
    public double Total => With + Without + OthersWith + OthersWithout;

    /// <summary>
    /// Gets the two-sided p-value of Fisher's exact test: the probability of all tables with the same margins that are no more likely than
    /// this one. Members count as independent.
    /// </summary>
    public double FisherP
    {
        get
        {
            var row = With + Without;
            var column = With + OthersWith;
            var least = Math.Max(0, row + column - Total);
            var most = Math.Min(row, column);

            // Probabilities are relative to that of the likeliest table, so that none overflows.
            var top = Math.Clamp(Math.Floor((row + 1) * (column + 1) / (Total + 2)), least, most);
            var own = With == top ? 1.0 : 0;
            var rest = Total - row - column;
            var likely = new List<double> { 1 };
            // The first cell x is hypergeometric, so each probability follows from its neighbour's.
            var probability = 1.0;
            for (var x = top; x < most; x++)
            {
                probability *= (row - x) * (column - x) / ((x + 1) * (rest + x + 1));
                Add(x + 1, probability);
            }

            probability = 1;
            for (var x = top; x > least; x--)
            {
                probability *= x * (rest + x) / ((row - x + 1) * (column - x + 1));
                Add(x - 1, probability);
            }

            // Tables that are as likely in theory differ by rounding.
            var limit = own * (1 + 1e-7);
            return Math.Min(1, likely.Where(p => p <= limit).Sum() / likely.Sum());

            void Add(double x, double p)
            {
                likely.Add(p);
                if (x == With)
                    own = p;
            }
        }
    }
}
