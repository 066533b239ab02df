using System.Text.RegularExpressions;

namespace Lamella.Pathology;

/// <summary>Tests how an outcome is read against its own cells, its times, and the other columns of the tables.</summary>
internal sealed partial class OutcomeDoubts(StudyProtocol protocol, SiteMap map, JoinedTables joined, IReadOnlyList<CohortPatient> patients)
{
    /// <summary>Fewer patients, or a smaller share of those with a death, are slips in the table and change no result.</summary>
    private const int MinPatients = 3;

    /// <inheritdoc cref="MinPatients"/>
    private const double MinShare = 0.1;

    /// <summary>Patients who are censored at 0 take no part in any comparison, so a few of them do no harm.</summary>
    private const double MaxCensoredZeros = 0.25;

    private readonly string name = protocol.Task.OutcomeVariables[^1];
    private readonly bool[] hasEvent = [.. patients.Select(patient => patient.OutcomeValue == 1)];

    private string Column => VariableReader.SourceOf(map, name).To[0];

    private List<EventWitness> Witnesses => field ??= [.. ListWitnesses()];

    /// <summary>Lists the doubts, the most telling first.</summary>
    public IEnumerable<DataDoubt?> List()
    {
        if (protocol.Task is not (BinaryTask or SurvivalTask) || joined.TableWith(Column) is null)
            yield break;

        var reader = new OutcomeReader(protocol, map, joined);
        foreach (var patient in patients)
            reader.Read(patient.Id);

        var cells = patients.Select(patient => reader.ReadCell(patient.Id)).ToList();
        if (protocol.Task is SurvivalTask survival)
        {
            yield return FindReversedEvent(survival, cells);
            yield return FindCensoredDeaths();
            yield return FindZeroTimes(survival.Time);
            yield return FindLaterDeaths(survival.Time);
        }
        else
        {
            yield return FindReversedClass(cells);
        }

        yield return reader.FindDoubt();
    }

    private IEnumerable<EventWitness> ListWitnesses()
    {
        var own = joined.TableWith(Column);
        foreach (var table in joined.PatientTables)
        {
            foreach (var column in table.Columns.Where(column => table != own || column != table.NameOf(Column)))
            {
                var cells = patients.Select(patient => joined.ListCells(table, column, patient.Id).FirstOrDefault(""));
                if (EventWitness.Read(column, cells) is { } witness)
                    yield return witness;
            }
        }
    }

    private DataDoubt? FindReversedEvent(SurvivalTask task, List<string> cells)
    {
        var words = Witnesses.Find(witness => witness.Contradicts(hasEvent, task.CompetingEvents is true)) is { } against
            ? $"The codes of '{Column}' seem reversed: by '{against.Column}', it is the censored patients who had the event."
            : DescribeOwnSign();
        if (words is null)
            return null;

        var meant = Swap(cells, positive: "1", negative: "0");
        var events = meant.Where(pair => pair.Code == "1").Select(pair => pair.Cell);
        return DataDoubt.OfCodes(name, words, meant) with { Event = $"{Column}={string.Join(',', events)}" };
    }

    /// <summary>A map that translates the codes has answered these weaker signs.</summary>
    private string? DescribeOwnSign()
    {
        if (map.Codes.ContainsKey(name))
            return null;

        var sign = EventMeaning.FindSign(Column, [.. patients.Select(p => ((double)p.OutcomeValue, (double)p.OutcomeTime))]);
        return sign is null ? null : $"Column '{Column}' {sign}, but 1 is read as the event. It may mean that the patient was censored.";
    }

    /// <summary>Either class may be the one that is predicted, so only 1 or yes in a column such as "relapse" claims an event.</summary>
    private DataDoubt? FindReversedClass(List<string> cells)
    {
        var task = (BinaryTask)protocol.Task;
        var isOfDeath = EventWitness.IsNamedLikeDeath(name);
        var codes = protocol.Dictionary.First(variable => variable.Name == name).Codes;
        if (codes.Length != 2 || CodeNormaliser.KeyOf(task.Positive) is not ("1" or "yes" or "true"))
            return null;
        if (!isOfDeath && !EventWitness.IsNamedLikeRelapse(name))
            return null;

        var against = Witnesses.Find(witness => witness.IsOfDeath == isOfDeath && witness.Contradicts(hasEvent, competes: false));
        if (against is null)
            return null;

        var words = $"The codes of '{Column}' seem reversed: by '{against.Column}', it is the negative patients who had the event.";
        return DataDoubt.OfCodes(name, words, Swap(cells, task.Positive, codes.First(code => code != task.Positive)));
    }

    /// <summary>Gives each cell the code of the other class.</summary>
    private List<(string Cell, string Code)> Swap(List<string> cells, string positive, string negative)
    {
        var swapped = cells.Select((cell, i) => (Cell: cell, Code: hasEvent[i] ? negative : positive));
        return [.. swapped.DistinctBy(pair => pair.Cell).OrderByDescending(pair => pair.Cell, StringComparer.Ordinal)];
    }

    /// <summary>Finds a part of the table that has the dead as censored, as when one hospital's rows have other codes.</summary>
    private DataDoubt? FindCensoredDeaths()
    {
        if (!AnyDeath().IsMatch(ColumnName.ToWords(Column)) || protocol.Task is SurvivalTask { CompetingEvents: true })
            return null;

        // A study may end the follow-up of everybody at one time.
        var end = patients.Select(patient => patient.OutcomeTime).DefaultIfEmpty().Max();
        var censored = Enumerable.Range(0, patients.Count).Where(i => !hasEvent[i] && patients[i].OutcomeTime < end).ToList();
        foreach (var witness in Witnesses.Where(witness => witness.IsOfDeath))
        {
            // A column that nearly everybody has says nothing about death, whatever its name.
            var dead = censored.Count(i => witness.Marks[i]);
            var isMany = dead >= Math.Max(MinPatients, MinShare * witness.Marks.Count(isMarked => isMarked));
            if (isMany && dead < (1 - MinShare) * censored.Count && HasMarkedEvents(witness))
            {
                var words = $"Column '{Column}' is read as censored for {dead} patients who have died by '{witness.Column}'.";
                return new DataDoubt(name, words, Key: "", Change: "");
            }
        }

        return null;
    }

    private bool HasMarkedEvents(EventWitness witness) => witness.Marks.Where((isMarked, i) => isMarked && hasEvent[i]).Any();

    private DataDoubt? FindZeroTimes(string time)
    {
        var source = VariableReader.SourceOf(map, time);

        // Two equal dates are a true time of 0.
        if (source.From.Length > 0)
            return null;

        var reader = new VariableReader(protocol, map, joined, time);
        var hidesTimes = Placeholders.DoZerosHideTimes(patients.Select(patient => reader.ReadEach(patient.Id)));

        var zeros = patients.Where(patient => patient.OutcomeTime == 0).ToList();
        var eventsAtZero = zeros.Count(patient => patient.OutcomeValue == 1);
        var isHarmful = eventsAtZero >= MinPatients || zeros.Count >= MaxCensoredZeros * patients.Count;
        if (!hidesTimes && !(isHarmful && Placeholders.AreZeroTimesUnknown(patients.Select(patient => (double)patient.OutcomeTime))))
            return null;
        return DataDoubt.OfUnknownCells(time, $"In '{source.To[0]}', 0 seems to stand for an unknown time.", ["0"]);
    }

    /// <summary>Finds deaths that get the time of the last contact, although the table has a later time of death.</summary>
    private DataDoubt? FindLaterDeaths(string time)
    {
        if (!AnyDeath().IsMatch(ColumnName.ToWords(Column)))
            return null;

        var source = VariableReader.SourceOf(map, time);
        var unit = VariableNames.FindUnit(source.To[0], isTime: true);
        var dead = patients.Where(patient => patient.OutcomeValue == 1).ToList();
        foreach (var column in Witnesses.Select(witness => witness.Column).Where(EventWitness.IsNamedLikeDeath))
        {
            if (source.From.Length == 0 && (unit.Length == 0 || VariableNames.FindUnit(column, isTime: true) != unit))
                continue;

            var ofDeath = map with { Times = map.Times.SetItem(time, source with { To = [column] }) };
            var reader = new VariableReader(protocol, ofDeath, joined, time);
            var later = dead.Count(patient => reader.Read(patient.Id) > patient.OutcomeTime + 1);
            if (later < Math.Max(MinPatients, MinShare * dead.Count))
                continue;

            ImmutableArray<string> ends = [column, .. source.To.Remove(column)];
            var from = source.From.Length > 0 ? $"from: {DataDoubt.Quote(source.From)}, " : "";
            var start = source.From.Length > 0 ? $"{source.From}.." : "";
            var words = $"The time of {later} deaths is read from '{source.To[0]}', although '{column}' has a later one.";
            return new DataDoubt(time, words, "times", $"{{{from}to: [{string.Join(", ", ends.Select(DataDoubt.Quote))}]}}")
            {
                Times = ends,
                Matches = [$"{time}={start}{string.Join(',', ends)}"],
            };
        }

        return null;
    }

    // The event of such a column is a death of any cause.
    [GeneratedRegex(@"^((\w+ )?vital( status)?|os( (event|status))?|dead|death|died|deceased)\z")]
    private static partial Regex AnyDeath();
}
