namespace Lamella.Federation;

/// <summary>The one division of a group's patients to which exact numbers of events are tied.</summary>
internal interface IOutcomeCells
{
    /// <summary>Gets the round in which the events are counted.</summary>
    int EventsRound { get; }

    /// <summary>Gets the cell of each patient; null where all patients of that cell have the same outcome.</summary>
    int?[] AssignMixedCells(TalliedPatients patients, TallyTotals totals);
}
