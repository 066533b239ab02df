namespace Lamella.Pathology;

/// <summary>
/// Recognises the codes that a draft omits from its dictionary, so that a model reads its study's table without the study's maps.
/// Any other unlisted code is an error.
/// </summary>
internal sealed class OmittedCodes
{
    private readonly JoinedTables joined;
    private readonly ILookup<string, string> unmet;
    private readonly HashSet<string> withoutOutcome = [];

    /// <param name="outcome">Null if the tables lack a column of the outcome.</param>
    public OmittedCodes(StudyProtocol protocol, SiteMap map, JoinedTables joined, OutcomeReader? outcome)
    {
        this.joined = joined;
        unmet = EligiblePatients.ListUnmet(protocol, map, joined);

        // In a table of new patients nobody has an outcome, and that explains no code.
        var columns = protocol.Task.OutcomeVariables.Where(name => joined.Has(VariableReader.SourceOf(map, name).To[0]));
        var readers = columns.Select(name => new VariableReader(protocol, map, joined, name));
        if (readers.Any(reader => joined.Patients.Any(reader.IsFilled)))
            withoutOutcome.UnionWith(joined.Patients.Where(id => outcome?.Read(id) is null));
    }

    /// <summary>Lists the patients who have such a code in a variable.</summary>
    public HashSet<string> ListPatients(VariableReader input)
    {
        var unlisted = joined.Patients.Where(input.HasUnlistedCode).ToList();
        var excluded = unlisted.FindAll(id => unmet[id].Any(name => name != input.Variable.Name));

        // A draft keeps the frequent codes of a criterion's own column, and those of patients who only lack the outcome.
        var byCode = unlisted.Except(excluded).GroupBy(input.FindUnlistedCode);
        var rare = byCode.Where(patients => patients.Count() < Variable.MinPatientsOfCode).SelectMany(patients => patients);
        return [.. excluded, .. rare.Where(id => unmet.Contains(id) || withoutOutcome.Contains(id))];
    }
}
