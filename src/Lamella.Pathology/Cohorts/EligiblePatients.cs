namespace Lamella.Pathology;

/// <summary>Applies the protocol's inclusion criteria in their order.</summary>
internal sealed class EligiblePatients
{
    /// <param name="folder">Folder to which the map's paths are relative.</param>
    /// <param name="candidates">The patients of the tables to choose from.</param>
    public EligiblePatients(StudyProtocol protocol, SiteMap map, string folder, JoinedTables joined, IEnumerable<string> candidates,
        CohortProblems problems, List<string> notes)
    {
        Ids = [.. candidates];
        foreach (var criterion in protocol.Include ?? [])
        {
            var reader = new VariableReader(protocol, map, joined, criterion.Variable);
            var values = Ids.ToDictionary(id => id, reader.Read);
            var removed = Ids.RemoveAll(id => !criterion.Includes(reader.Variable, values[id]));
            if (CohortDoubts.OfUnit(reader.Variable, map, values.Values) is { } doubt)
                Doubts.Add(doubt);
            reader.Report(problems, notes);
            Excluded.Add((criterion.DescribeExclusion(), removed));
            if (removed > 0)
                notes.Add($"{removed} patients do not meet the criterion on '{criterion.Variable}', or lack its value.");
        }

        if (protocol.RequireSlides is not true || map.Bags.Length == 0)
            return;
        var bags = BagStore.Open(Path.Combine(folder, map.Bags), new BagStoreOptions { Slides = SlideOwnerTable.Read(folder, map) });

        // If nobody in the table has a bag, the two do not belong together.
        if (!joined.Patients.Any(bags.Contains))
            bags.Require(Ids);
        var without = Ids.RemoveAll(id => !bags.Contains(id));
        Excluded.Add((ExclusionReasons.NoSlide, without));
        if (without > 0)
            notes.Add($"{without} patients have no slide and are excluded.");
    }

    /// <summary>Gets the patients who meet all criteria, in ordinal order.</summary>
    public List<string> Ids { get; }

    /// <summary>Gets the doubts about the units of the criteria's numbers, from their values before each criterion applies.</summary>
    public List<DataDoubt> Doubts { get; } = [];

    /// <summary>Gets the number of patients whom each criterion is the first to exclude.</summary>
    public List<(string Reason, int Patients)> Excluded { get; } = [];
}
