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
}
