namespace Lamella.Pathology;

/// <summary>
/// Stamps the patients of a study's totals. Each value is stamped twice: as the study reads it, which still compares when a column is
/// renamed, and as the table has it, which still compares when another study names or codes it differently.
/// </summary>
/// <param name="cohort">The cohort, read from the tables with the whole study's protocol.</param>
/// <param name="key">The key of the pseudonyms and stamps.</param>
internal sealed class PatientStamper(StudyProtocol protocol, SiteMap map, string folder, Cohort cohort, byte[] key)
{
    private const int StampDigits = 8;

    /// <summary>Stamps each group in which the hospital may have patients.</summary>
    public IEnumerable<StampedPatients> StampGroups()
    {
        var sources = ListVariables().Concat(ListColumns()).Concat(ListSlides()).DistinctBy(source => source.Name).ToList();
        var groups = ExactRules.ListGroups(protocol, cohort.Site);
        foreach (var group in groups)
        {
            // A hospital with two groups counts its exclusions only with those who train.
            var isFirst = group == groups[0];
            var patients = isFirst ? [.. cohort.Patients.Except(cohort.HeldOut)] : cohort.HeldOut;
            var stamps = sources.ToImmutableDictionary(
                source => source.Name, source => patients.Select(patient => Stamp(patient.Id, source.Read(patient))).ToArray());
            var names = patients.Select(patient => PatientPseudonym.Of(key, patient.Id));
            yield return new StampedPatients(group, [.. names], stamps, isFirst ? StampExcluded() : []);
        }
    }

    private static string Format(double value) => value.ToString("R", CultureInfo.InvariantCulture);

    private int Stamp(string id, string value) => Convert.ToInt32(PatientPseudonym.Of(key, $"{id}\n{value}")[..StampDigits], fromBase: 16);

    private ImmutableDictionary<string, int> StampExcluded()
    {
        var undrawn = cohort.Selected.Select(patient => patient.Id).Except([.. cohort.Drawn, .. cohort.DrawnTests, .. cohort.DrawnHeldOut]);
        var reasons = cohort.LeftOut.Where(other => other.Value.IsOfData).ToDictionary(other => other.Key, other => other.Value.Reason);
        return reasons.Keys.Union(undrawn).ToImmutableDictionary(
            id => PatientPseudonym.Of(key, id), id => Stamp(id, reasons.GetValueOrDefault(id, ExclusionReasons.NoSet)));
    }

    private IEnumerable<Source> ListVariables()
    {
        yield return new("outcome", patient => Format(patient.OutcomeValue));
        if (protocol.Task is SurvivalTask)
            yield return new("time", patient => Format(patient.OutcomeTime));
        foreach (var (place, name) in protocol.Inputs.Clinical.Index())
            yield return new($"variable {name}", patient => Format(patient.Values[place]));
        foreach (var (place, name) in protocol.Analyses!.ListVariables().Index())
            yield return new($"variable {name}", patient => Format(patient.Analysed[place]));
    }

    private IEnumerable<Source> ListColumns()
    {
        var joined = new JoinedTables(folder, map, new CohortProblems(cohort.Site), notes: []);
        var variables = protocol.Task.OutcomeVariables.Concat(protocol.Inputs.Clinical).Concat(protocol.Analyses!.ListVariables());
        var columns = variables.Select(name => VariableReader.SourceOf(map, name)).SelectMany(source => source.To.Add(source.From));
        foreach (var column in columns.Where(column => column.Length > 0 && joined.Has(column)))
        {
            var table = joined.Require(column, "the study")!;
            yield return new($"column {column}", patient => Join(joined.RowsOf(table, patient.Id).Select(row => table.Cell(row, column))));
        }
    }

    private IEnumerable<Source> ListSlides()
    {
        if (cohort.Slides.IsEmpty)
            yield break;

        var slides = cohort.Slides.ToLookup(slide => slide.Patient);
        yield return new("slides", patient => Join(slides[patient.Id].Select(slide => $"{slide.Name} {slide.Use}")));
        yield return new("bags", patient => Join(slides[patient.Id].Where(slide => slide.IsUsed).Select(RosterWriter.StampOf)));
    }

    /// <summary>The order and the number of a patient's rows change no total.</summary>
    private static string Join(IEnumerable<string?> texts) => string.Join('\n', texts.Distinct().Order(StringComparer.Ordinal));

    private sealed record Source(string Name, Func<CohortPatient, string> Read);
}
