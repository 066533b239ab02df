namespace Lamella.Bench;

/// <summary>
/// Audits published counts as statistical offices do: a linear program gives the range that they leave for each sensitive cell. A cell is
/// sensitive if it has 1 to 4 patients, or if none of its patients has some outcome. The audit uses nothing of the product.
/// </summary>
internal sealed class CellAudit
{
    public const int MinCell = 5;

    private readonly AuditedConsortium truth;
    private readonly string variable;
    private readonly string[] levels;
    private readonly List<SmallestCell> unknowns;
    private readonly List<int> counts;

    private CellAudit(AuditedConsortium truth, string variable)
    {
        this.truth = truth;
        this.variable = variable;
        levels = [.. truth.Patients.Select(patient => patient.GetLevel(variable)).Distinct()];
        unknowns =
        [
            .. from isNew in truth.Patients.Select(patient => patient.IsNew).Distinct()
               from hospital in truth.Hospitals
               from outcome in truth.Outcomes.Append(AuditedPatient.Excluded)
               from level in levels
               select new SmallestCell(isNew, hospital, outcome, level),
        ];
        var patients = truth.Patients.ToLookup(one => new SmallestCell(one.IsNew, one.Hospital, one.Outcome, one.GetLevel(variable)));
        counts = unknowns.ConvertAll(cell => patients[cell].Count());
    }

    /// <summary>Lists the sensitive cells that are determined, and the stated counts that are false.</summary>
    public static List<string> FindFaults(AuditedConsortium truth, List<StatedCount> stated)
    {
        // No file crosses two variables, so each has a program of its own.
        var variables = stated.Select(count => count.Cell.Variable).Distinct();
        return [.. variables.SelectMany(variable => new CellAudit(truth, variable).FindFaults(stated)).Distinct()];
    }

    private IEnumerable<string> FindFaults(List<StatedCount> stated)
    {
        var ranges = new CountRanges(counts);
        var relevant = stated.Where(count => count.Cell.Level is null || count.Cell.Variable == variable);
        foreach (var (cell, low, high) in relevant.DistinctBy(count => $"{count}"))
        {
            var count = Count(cell);
            if (count < low || count > high)
                yield return $"False: {cell} = {count}, but {low} to {high} is stated.";
            else
                ranges.Limit(Select(cell), fall: count - low, rise: high - count);
        }

        foreach (var cell in ListCells().Where(cell => IsSensitive(cell) && ranges.IsDetermined(Select(cell))))
            yield return $"Determined: {cell} = {Count(cell)}.";
    }

    private IEnumerable<PatientCell> ListCells()
    {
        bool?[] periods = truth.IsRetrained ? [false, true, null] : [false];
        string?[] outcomes = [null, AuditedPatient.Excluded, .. truth.Outcomes];
        var wholes = periods.SelectMany(period => ListSets().Select(hospitals => new PatientCell(period, hospitals)));
        foreach (var cell in wholes.SelectMany(whole => outcomes.Select(outcome => whole with { Outcome = outcome })))
        {
            yield return cell;
            if (variable.Length == 0 || cell.Outcome == AuditedPatient.Excluded)
                continue;
            foreach (var level in levels)
                yield return cell with { Variable = variable, Level = level };
        }
    }

    /// <summary>Lists each set of hospitals. Variables are published only for whole groups.</summary>
    private IEnumerable<string[]> ListSets()
    {
        if (variable.Length > 0)
            return [truth.ListGroup(isExternal: false), truth.External, .. truth.Hospitals.Chunk(1)];
        var sets = Enumerable.Range(1, (1 << truth.Hospitals.Length) - 1);
        return sets.Select(bits => truth.Hospitals.Where((_, place) => (bits & (1 << place)) != 0).ToArray());
    }

    private bool IsSensitive(PatientCell cell)
    {
        var count = Count(cell);
        if (count > 0)
            return count < MinCell;
        return truth.Outcomes.Contains(cell.Outcome) && Count(cell with { Outcome = null }) > 0;
    }

    private bool[] Select(PatientCell cell) => [.. unknowns.Select(cell.Contains)];

    private int Count(PatientCell cell) => counts.Where((_, place) => cell.Contains(unknowns[place])).Sum();
}
