namespace Lamella.Pathology;

/// <summary>Applies the protocol's inclusion criteria in their order.</summary>
internal sealed class EligiblePatients
{
    public EligiblePatients(StudyProtocol protocol, SiteMap map, JoinedTables joined, CohortProblems problems, List<string> notes)
    {
        Ids = [.. joined.Patients];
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
    }

    /// <summary>Gets the patients who meet all criteria, in ordinal order.</summary>
    public List<string> Ids { get; }

    /// <summary>Gets the doubts about the units of the criteria's numbers, from their values before each criterion applies.</summary>
    public List<DataDoubt> Doubts { get; } = [];

    /// <summary>Gets the number of patients whom each criterion is the first to exclude.</summary>
    public List<(string Reason, int Patients)> Excluded { get; } = [];
}
