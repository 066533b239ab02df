namespace Lamella.Federation;

/// <summary>Tallies a regression within hospitals, of which only the first term is of interest.</summary>
internal interface IScoreFit
{
    IEnumerable<Tally> Declare();

    /// <summary>Reads the coefficient of the first term; null if it would be mostly noise.</summary>
    Estimate? ReadFirst(TallyTotals totals, double varianceFactor);
}
