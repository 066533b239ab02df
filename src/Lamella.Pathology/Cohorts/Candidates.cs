namespace Lamella.Pathology;

/// <summary>The patients of the tables who remain, and the first reason that has removed each of the others.</summary>
internal sealed class Candidates
{
    /// <summary>Starts with the patients whom the map's filter selects.</summary>
    public Candidates(JoinedTables joined)
    {
        Ids = [.. joined.Patients];
        var first = joined.Tables[0];
        var all = first.DistinctCells(first.Map.Patient).Select(id => joined.FindPatient(first, id)).OfType<string>();
        foreach (var id in all.Except(Ids))
            LeftOut[id] = Exclusion.Filtered;
    }

    /// <summary>Gets the remaining patients, in ordinal order.</summary>
    public List<string> Ids { get; }

    public Dictionary<string, Exclusion> LeftOut { get; } = [];

    /// <summary>Removes patients, and returns their number.</summary>
    public int Exclude(Exclusion reason, Predicate<string> isExcluded)
    {
        foreach (var id in Ids.FindAll(isExcluded))
            LeftOut[id] = reason;
        return Ids.RemoveAll(LeftOut.ContainsKey);
    }
}
