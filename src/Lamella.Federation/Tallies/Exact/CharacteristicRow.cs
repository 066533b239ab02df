namespace Lamella.Federation;

/// <summary>A row of the table of patients from exact totals: a code, a number, or the patients who lack a variable.</summary>
internal sealed record CharacteristicRow(TableRowSummary Summary)
{
    /// <summary>Gets the patients with the code, or without the variable; null for a number.</summary>
    public ShownCount? Patients { get; init; }

    /// <inheritdoc cref="QuartileSearch.Read"/>
    public ImmutableArray<double>? Quartiles { get; init; }

    /// <summary>Lists the rows of a variable, and hides what is below the smallest cell.</summary>
    public static IEnumerable<CharacteristicRow> List(CountedVariable counted, int patients, int smallestCell, bool isOutcome = false)
    {
        var variable = counted.Variable;
        var missing = patients - counted.Counts.Sum();
        var shown = isOutcome
            ? ShownCount.HideOutcomes(counted.Counts, smallestCell)
            : ShownCount.Hide([.. counted.Counts, missing], smallestCell);
        if (variable.Type == VariableType.Code)
        {
            foreach (var (code, count) in variable.Codes.Zip(shown))
                yield return OfCount($"{variable.Name}: {code}", count, patients);
        }
        else
        {
            yield return OfNumber(counted);
        }

        if (missing > 0 && !isOutcome)
            yield return OfCount($"{variable.Name}, missing", shown[^1], patients);
    }

    private static CharacteristicRow OfCount(string label, ShownCount count, int patients)
    {
        double? percent = count.Value is { } value ? Math.Round(100.0 * value / patients, MidpointRounding.AwayFromZero) : null;
        return new CharacteristicRow(new TableRowSummary(label, percent)) { Patients = count };
    }

    private static CharacteristicRow OfNumber(CountedVariable counted)
    {
        var summary = new TableRowSummary(counted.Variable.Name);
        if (counted.Number is { } number)
            summary = summary with { Mean = FirstTable.Short(number.Mean), Deviation = FirstTable.Short(number.Deviation) };
        return new CharacteristicRow(summary) { Quartiles = counted.Quartiles };
    }
}

/// <summary>The table of one hospital's patients.</summary>
internal sealed record HospitalRows(SiteId Site, int Patients, ImmutableArray<CharacteristicRow> Rows);

/// <summary>The table of the patients who have one outcome.</summary>
internal sealed record OutcomeColumn(string Outcome, int Patients, ImmutableArray<CharacteristicRow> Rows);
