namespace Lamella.Protocols;

/// <summary>Chooses variables to adjust for that nearly all patients have, in groups that are large enough for a ratio.</summary>
internal sealed class TableTerms
{
    private readonly DraftPlan plan;
    private readonly ImmutableArray<Variable> dictionary;
    private readonly string?[] outcomes;
    private readonly double tested;
    private readonly bool isMasked;

    /// <summary>A row of each included patient with an outcome.</summary>
    private readonly List<int> rows;

    /// <param name="tested">The share of the patients who are tested.</param>
    public TableTerms(DraftPlan plan, ImmutableArray<Variable> dictionary, double tested, bool isMasked)
    {
        (this.tested, this.isMasked) = (tested, isMasked);
        (this.plan, this.dictionary, outcomes) = (plan, dictionary, Read(plan.Outcome ?? plan.Event!));
        rows = [.. plan.Rows.Index().Where(row => row.Item.IsIncluded && outcomes[row.Index] is not null).DistinctBy(row => row.Item)
            .Select(row => row.Index)];
    }

    private static string?[] Read(DraftColumn column) => DraftGuess.Missing(column).ToHashSet() is var missing
        ? [.. column.Cells.Select(cell => cell.Length == 0 || missing.Contains(cell) ? null : CodeNormaliser.Of(cell))] : [];

    /// <summary>Counts the patients who lack the most frequent outcome.</summary>
    private int CountRarer(List<int> patients) =>
        patients.Count - patients.CountBy(row => outcomes[row]!).Select(outcome => outcome.Value).DefaultIfEmpty().Max();

    /// <summary>Counts the terms that some patients can bear; without masks, at the second largest hospital.</summary>
    private int CountTerms(List<int> patients) => (int)(tested / StratifiedFit.EventsPerTerm * (isMasked ? CountRarer(patients)
        : patients.GroupBy(row => plan.Rows[row].Hospital).Select(own => CountRarer([.. own])).OrderDescending().ElementAtOrDefault(1)));

    /// <summary>
    /// Gets whether no term follows from the others or from the hospital, so that a regression stands out from the noise.
    /// </summary>
    private bool AreDistinct(List<(Variable Variable, string?[] Cells)> variables, List<int> patients)
    {
        const double MinInformation = 2 * Tally.MinSignal * Tally.SumNoise;
        static double ValueOf(Variable variable, string cell) => variable.Type == VariableType.Code
            ? variable.Codes.Select(CodeNormaliser.Of).ToList().IndexOf(cell)
            : double.TryParse(cell.Replace(',', '.'), CultureInfo.InvariantCulture, out var number) && double.IsFinite(number) ? number
            : variable.Typical!.Value;
        var (width, usual) = (variables.Sum(v => ClinicalTerms.List(v.Variable).Count()),
            patients.CountBy(row => outcomes[row]!).MaxBy(o => o.Value).Key);
        var hospitals = patients.GroupBy(row => plan.Rows[row].Hospital, row => new FitRow(
            [.. variables.SelectMany(v => ClinicalTerms.Encode(v.Variable, ValueOf(v.Variable, v.Cells[row]!))!)],
            outcomes[row] != usual, 0)).Select(own => own.ToList()).ToList();

        // A code without events loses its information only as the fit proceeds.
        var coefficients = new double[width];
        for (var i = 0; i < StratifiedFit.Steps; i++)
        {
            var parts = hospitals.ConvertAll(own => new Stratum(own, coefficients).DeriveLogistic());
            var step = new NewtonStep([.. parts[0].Select((_, cell) => tested * parts.Sum(part => part[cell]))], width);
            if (step.Invert(-MinInformation) is null)
                return false;
            coefficients = StratifiedFit.TakeStep(coefficients, step);
        }

        return true;
    }

    public List<Variable> Choose(bool hasScore)
    {
        var (chosen, complete) = (new List<(Variable Variable, string?[] Cells)>(), rows);
        foreach (var column in plan.Variables.Where(plan.IsPredictor).OrderByDescending(c => DraftAnalyses.IsAge(c.Name)))
        {
            if (chosen.Count == AnalysesSpec.MaxTerms)
                break;
            var (variable, cells) = (dictionary.First(v => v.Name == column.Name), Read(column));
            var known = complete.FindAll(row => cells[row] is not null);
            var terms = chosen.Select(c => c.Variable).Append(variable).SelectMany(ClinicalTerms.List).Count();
            if (known.Count < DraftAnalyses.MinComplete * rows.Count
                || terms > Math.Min(AnalysesSpec.MaxTerms, CountTerms(known) - (hasScore ? 1 : 0)))
                continue;
            if (variable.Type == VariableType.Number ? variable is not { Typical: not null, Spread: > 0 }
                : known.GroupBy(row => cells[row]).Count(level => tested * level.Count() >= Tally.MinGroup
                && tested * CountRarer([.. level]) >= StratifiedFit.EventsPerTerm / 2.0)
                    < Math.Max(2, variable.Codes.Length))
                continue;
            if (!AreDistinct([.. chosen, (variable, cells)], known))
                continue;
            chosen.Add((variable, cells));
            complete = known;
        }

        return chosen.ConvertAll(c => c.Variable);
    }
}
