namespace Lamella.Federation;

/// <summary>Tallies a task's first metric over all patients.</summary>
internal interface IOverallFigure
{
    IEnumerable<Tally> Declare();

    /// <summary>Reads the figure; null if too few patients of an outcome stand behind it.</summary>
    /// <param name="reference">The totals of the training hospitals, which the patients were compared with.</param>
    Estimate? Read(TallyTotals totals, TallyTotals reference, int minimumCell);
}
