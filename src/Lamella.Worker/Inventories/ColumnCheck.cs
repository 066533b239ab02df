namespace Lamella.Worker;

/// <summary>Gives an inventory how the hospitals read the outcome, and the reader's doubts about their columns.</summary>
internal sealed class ColumnCheck(StudyProtocol protocol, IReadOnlyList<InventoriedSite> sites)
{
    public OutcomeReading Read()
    {
        var sources = string.Join(" or ", sites.Select(site => DescribeSource(site.Source.Map)).Distinct());
        var numbers = sites.SelectMany(site => site.Places.Patients, (_, patient) => patient.OutcomeValue).ToList();
        if (protocol.Task is RegressionTask && numbers.Count > 0)
            sources += $", as {numbers.Count:N0} numbers from {numbers.Min():G4} to {numbers.Max():G4}";
        return new OutcomeReading(sources, [.. sites.SelectMany(ListCells)]);
    }

    /// <summary>Lists each doubt once for all hospitals that have it.</summary>
    public IEnumerable<InventoryDoubt> ListDoubts()
    {
        var all = sites.SelectMany(site => site.Cohort.Doubts, (site, doubt) => (site.Cohort.Site, Doubt: doubt)).ToList();
        foreach (var same in all.GroupBy(own => own.Doubt.Words))
        {
            var doubt = same.First().Doubt;
            var place = sites.Count > 1 ? $"At {string.Join(", ", same.Select(own => own.Site))}: " : "";

            // An option applies to all hospitals, so it cannot correct a minority of them.
            var isOfMost = 2 * all.Count(own => own.Doubt.Variable == doubt.Variable) > sites.Count;
            var byMap = DataDoubt.DescribeChanges([doubt]);
            yield return new InventoryDoubt(place + doubt.Words, IsStop: true)
            {
                OfColumn = isOfMost ? doubt : doubt with { Event = null, Times = [] },
                ByOption = FindOption(doubt, isOfMost) ?? byMap,
                ByMap = byMap,
            };
        }

        foreach (var site in sites)
        {
            var reader = new OutcomeReader(protocol, site.Source.Map, site.Tables);
            foreach (var patient in site.Places.Patients)
                reader.Read(patient.Id);
            foreach (var (words, forReport) in reader.ListWarnings())
                yield return new InventoryDoubt(words, IsStop: false) { ForReport = forReport };
        }
    }

    /// <returns>Null if only a map can correct it.</returns>
    private string? FindOption(DataDoubt doubt, bool isOfMost)
    {
        if (protocol.IsEvaluation)
        {
            var matches = string.Join(' ', doubt.Matches.Select(match => $"--match {ShellWord.Quote(match)}"));
            return matches.Length > 0 ? $"If so, add: {matches}" : "Correct the table.";
        }

        if (isOfMost && doubt.Event is { } events)
            return $"If so, name the event in this way: --event {ShellWord.Quote(events)}";
        if (isOfMost && !doubt.Times.IsEmpty)
            return $"To use that, name the time in this way: --time {string.Join(' ', doubt.Times.Select(ShellWord.Quote))}";
        return null;
    }

    private string DescribeSource(SiteMap map)
    {
        var column = $"column '{VariableReader.SourceOf(map, protocol.Task.OutcomeVariables[^1]).To[0]}'";
        if (protocol.Task is not SurvivalTask task)
            return column;

        var (ends, start) = VariableReader.SourceOf(map, task.Time);
        var since = start.Length > 0 ? $", since '{start}'" : "";
        return $"{column}, with the time in {string.Join(" or else ", ends.Select(end => $"'{end}'"))}{since}";
    }

    private IEnumerable<(string Class, string Cell)> ListCells(InventoriedSite site)
    {
        var reader = new OutcomeReader(protocol, site.Source.Map, site.Tables);
        foreach (var patient in protocol.Task is RegressionTask ? [] : site.Places.Patients)
            yield return (NameClass(patient.OutcomeValue), reader.ReadCell(patient.Id));

        foreach (var id in site.Tables.Patients.Where(id => site.Places.FindExclusion(id)?.Kind == ExclusionKind.NoOutcome))
        {
            var cell = reader.ReadCell(id);
            var lacksOnlyTime = !double.IsNaN(reader.ReadParts(id).Value) && cell != RedcapNames.EmptyForm;
            if (cell.Length > 0 && !lacksOnlyTime)
                yield return (OutcomeReading.Excluded, cell);
        }
    }

    private string NameClass(float outcome) => protocol.Task switch
    {
        SurvivalTask => outcome == 1 ? OutcomeReading.Event : OutcomeReading.Censored,
        BinaryTask => outcome == 1 ? OutcomeReading.Positive : OutcomeReading.Negative,
        _ => OutcomeReading.Classes,
    };
}
