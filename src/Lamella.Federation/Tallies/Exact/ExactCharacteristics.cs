namespace Lamella.Federation;

/// <summary>Tallies the table of patients with exact counts, each of one variable. A number that few patients have is not summed.</summary>
internal sealed class ExactCharacteristics
{
    private const string CodesName = "table-codes", KnownName = "table-known", SumsName = "table-sums";

    /// <summary>The sums of a number: its scaled values, their squares, and the hospitals with a fraction or a negative value.</summary>
    private const int NumberSums = 4;

    /// <summary>So many numbers get quartiles, which keeps the files of a very wide table small.</summary>
    private const int MaxSearches = 64;

    private const int FirstSearchRound = 2;

    /// <summary>A distance in declared spreads that the noise on a mean does not reach.</summary>
    private const double Margin = 0.01;

    private readonly int smallestCell;
    private readonly List<(int Column, Variable Variable)> codes;
    private readonly List<(int Column, Variable Variable)> numbers;

    public ExactCharacteristics(StudyProtocol model, int smallestCell)
    {
        this.smallestCell = smallestCell;
        var variables = new FirstTable(model).Variables.Index().ToList();
        codes = variables.FindAll(one => one.Item.Type == VariableType.Code);
        numbers = variables.FindAll(one => one.Item is { Type: VariableType.Number, Typical: not null, Spread: not null });
    }

    private int Searches => Math.Min(MaxSearches, numbers.Count);

    public IEnumerable<Tally> Declare()
    {
        var sums = Tally.OfSums(SumsName, round: 1, NumberSums * numbers.Count, "each number and its square, scaled", SumNumbers);
        List<Tally> tallies =
        [
            Tally.OfExactCounts(CodesName, round: 0, codes.Sum(code => code.Variable.Codes.Length), "1 at each code", CountCodes),
            Tally.OfExactCounts(KnownName, round: 0, numbers.Count, "1 at each number that is known", CountKnown),
            sums.WithNoise(Tally.SlightNoise),
        ];
        foreach (var step in Enumerable.Range(0, QuartileSearch.Rounds))
        {
            tallies.Add(Tally.OfExactCounts(NameOf(step), FirstSearchRound + step, Searches * QuartileSearch.Cells,
                "1 below each cut near a number's quartiles", (patients, earlier) => CountBelowCuts(patients, earlier, step)));
        }

        return tallies.Where(tally => tally.Cells > 0).Select(tally => tally with { IsAboutModel = false });
    }

    /// <summary>Reads each variable in the protocol's order, and then the outcome.</summary>
    public List<CountedVariable> Read(TallyTotals totals)
    {
        var byColumn = new SortedList<int, CountedVariable>();
        var start = 0;
        foreach (var (column, variable) in codes)
        {
            var counts = totals[CodesName].Slice(start, variable.Codes.Length);
            byColumn[column] = new CountedVariable(variable, [.. counts.Select(count => (int)count)]);
            start += counts.Length;
        }

        foreach (var (number, (column, variable)) in numbers.Index())
        {
            // If only a few patients differ from a common value, the mean would publish theirs.
            var search = Search(totals, number, QuartileSearch.Rounds);
            var summary = Summarise(totals, number);
            var isTelling = summary is { Deviation: > 0 } && search?.CountApart() < smallestCell;
            byColumn[column] = new CountedVariable(variable, [(int)totals[KnownName][number]])
            {
                Number = isTelling ? null : summary,
                Quartiles = search?.Read(),
            };
        }

        return [.. byColumn.Values];
    }

    private static string NameOf(int step) => $"table-quartiles-{step + 1}";

    private static List<double> ListKnown(TalliedPatients patients, int column) =>
        [.. patients.Rows.Select(row => row[column]).Where(value => !double.IsNaN(value))];

    private NumberSummary? Summarise(TallyTotals totals, int number)
    {
        var known = (int)totals[KnownName][number];
        if (known < smallestCell)
            return null;

        var variable = numbers[number].Variable;
        var spread = variable.Spread!.Value;
        var sums = totals[SumsName].Slice(NumberSums * number, NumberSums);
        if (CappedSum.IsReached(sums[1]))
            return null;

        var mean = sums[0] / known;

        // Equal values have no deviation, whatever the noise makes of their sums.
        var squares = sums[1] - (known * mean * mean);
        var variance = squares < Tally.MinSignal * Tally.SlightNoise ? 0 : squares / (known - 1);
        return new NumberSummary(known, variable.Typical!.Value + (spread * mean), spread * Math.Sqrt(variance), spread * Margin,
            IsWhole: sums[2] < 0.5, HasNegatives: sums[3] > 0.5);
    }

    /// <summary>Repeats the steps of a search; null unless each quarter of the patients can reach the smallest cell.</summary>
    private QuartileSearch? Search(TallyTotals totals, int number, int finishedSteps)
    {
        if (number >= Searches || Summarise(totals, number) is not { } summary || summary.Known < 4 * smallestCell)
            return null;

        var search = new QuartileSearch(summary, smallestCell);
        for (var step = 0; step < finishedSteps; step++)
            search.Add(totals[NameOf(step)].Skip(number * QuartileSearch.Cells));
        return search;
    }

    private double[] CountCodes(TalliedPatients patients, TallyTotals earlier)
    {
        var counts = new List<double>();
        foreach (var (column, variable) in codes)
            counts.AddRange(Tally.Count(ListKnown(patients, column).Select(code => (int)code), variable.Codes.Length));
        return [.. counts];
    }

    private double[] CountKnown(TalliedPatients patients, TallyTotals earlier) =>
        [.. numbers.Select(number => ListKnown(patients, number.Column).Count)];

    private double[] SumNumbers(TalliedPatients patients, TallyTotals earlier)
    {
        var sums = new List<double>();
        foreach (var (number, (column, variable)) in numbers.Index())
        {
            var values = earlier[KnownName][number] < smallestCell ? [] : ListKnown(patients, column);
            var scaled = values.ConvertAll(value => (value - variable.Typical!.Value) / variable.Spread!.Value);
            sums.Add(CappedSum.Limit(scaled.Sum()));
            sums.Add(CappedSum.Limit(scaled.Sum(value => value * value)));
            sums.Add(values.TrueForAll(double.IsInteger) ? 0 : 1);
            sums.Add(values.Exists(value => value < 0) ? 1 : 0);
        }

        return [.. sums];
    }

    private double[] CountBelowCuts(TalliedPatients patients, TallyTotals earlier, int step)
    {
        var counts = new double[Searches * QuartileSearch.Cells];
        for (var number = 0; number < Searches; number++)
        {
            var values = ListKnown(patients, numbers[number].Column);
            var cuts = Search(earlier, number, step)?.ListCuts() ?? [];
            foreach (var (cell, cut) in cuts.Index())
                counts[(number * QuartileSearch.Cells) + cell] = values.Count(value => value < cut);
        }

        return counts;
    }
}

/// <param name="Counts">The patients with each code, or those whose number is known.</param>
internal sealed record CountedVariable(Variable Variable, ImmutableArray<int> Counts)
{
    public NumberSummary? Number { get; init; }

    /// <inheritdoc cref="QuartileSearch.Read"/>
    public ImmutableArray<double>? Quartiles { get; init; }
}
