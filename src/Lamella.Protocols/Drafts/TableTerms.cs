namespace Lamella.Protocols;

/// <summary>Chooses variables to adjust for that nearly all patients have, in groups that are large enough for a ratio.</summary>
/// <param name="training">The hospitals that train.</param>
internal sealed class TableTerms(DraftPlan plan, ImmutableArray<Variable> dictionary, IReadOnlySet<SiteId> training)
{
    /// <summary>The Fisher information that a fit needs in every direction: twice what stands out from the noise of a total.</summary>
    private const double MinInformation = 2 * Tally.MinSignal * Tally.SumNoise;

    private readonly string?[] outcomes = Read(plan.Outcome ?? plan.Event!);

    /// <summary>Whether each row has the event, or any code of the positive class.</summary>
    private readonly bool[] isEvent = plan.Task.MarkEvents((plan.Outcome ?? plan.Event!).Cells);

    /// <summary>The follow-up in each row; null unless it is a survival study.</summary>
    private readonly double[]? times = plan.Time is null ? null : DraftGuess.ValuesOf(plan.Time, []);

    /// <summary>Takes the named confounders. Then tries the predictors, established factors first, as far as the events allow.</summary>
    /// <param name="hasScore">Whether the score of the slides is a further term.</param>
    /// <exception cref="LamellaException">The confounders have too many terms.</exception>
    public List<CodeLevels> Choose(bool hasScore)
    {
        var patients = ListPatients();
        var chosen = ListConfounders(patients);
        var completeCases = patients.FindAll(row => chosen.TrueForAll(confounder => !double.IsNaN(confounder.Values[row])));
        var columns = plan.Predictors.Except(plan.Confounders).OrderBy(c => DraftAnalyses.RankTerm(c.Name)).ToList();
        var variables = columns.ConvertAll(column => dictionary.First(v => v.Name == column.Name));
        foreach (var (i, variable) in variables.Index())
        {
            if (CountTerms(chosen) == AnalysesSpec.MaxTerms)
                break;

            var values = ReadValues(columns[i], variable);
            var remaining = completeCases.FindAll(row => !double.IsNaN(values[row]));
            if (remaining.Count < Math.Min(completeCases.Count, DraftAnalyses.GetMinComplete(variable) * patients.Count))
                continue;

            var room = CountAllowedTerms(remaining, hasScore) - CountTerms(chosen);
            var levels = DraftAnalyses.IsEstablished(variable)
                ? Merge(variable, values, remaining, DraftAnalyses.ShareTerms(room, variables.Skip(i + 1)))
                : new CodeLevels(variable, []);
            var candidate = new Candidate(levels, Array.ConvertAll(values, levels.Convert));
            if (levels.Terms > room || !CanHaveRatio(candidate, remaining) || !AreDistinct([.. chosen, candidate], remaining))
                continue;

            chosen.Add(candidate);
            completeCases = remaining;
        }

        return chosen.ConvertAll(candidate => candidate.Levels);
    }

    private static string?[] Read(DraftColumn column)
    {
        var missing = DraftGuess.Missing(column).ToHashSet();
        return [.. column.Cells.Select(cell => cell.Length == 0 || missing.Contains(cell) ? null : CodeNormaliser.Of(cell))];
    }

    /// <summary>Reads each row's number, or the index of its code; NaN where it is missing.</summary>
    private static double[] ReadValues(DraftColumn column, Variable variable)
    {
        var codes = variable.Codes.Select(CodeNormaliser.Of).ToList();
        var notKnown = variable.Codes.IndexOf(Variable.NotKnown);
        return Array.ConvertAll(Read(column), ReadCell);

        double ReadCell(string? cell)
        {
            if (variable.Type == VariableType.Code)
            {
                var code = cell is null ? notKnown : codes.IndexOf(cell);
                return code < 0 ? double.NaN : code;
            }

            if (cell is null)
                return double.NaN;

            // An unreadable number counts as the typical one.
            var isNumber = double.TryParse(cell.Replace(',', '.'), CultureInfo.InvariantCulture, out var number) && double.IsFinite(number);
            return isNumber ? number : variable.Typical ?? double.NaN;
        }
    }

    private static int CountTerms(List<Candidate> candidates) => candidates.Sum(candidate => candidate.Levels.Terms);

    private List<Candidate> ListConfounders(List<int> patients)
    {
        if (plan.Confounders.Count > AnalysesSpec.MaxTerms)
        {
            throw new LamellaException(ErrorCodes.UsageWrong, $"--adjust-for takes at most {AnalysesSpec.MaxTerms} columns.",
                "Name further ones with --predictors. The test of the slides accounts for all of those.");
        }

        var chosen = new List<Candidate>();
        foreach (var (place, column) in plan.Confounders.Index())
        {
            var variable = dictionary.First(own => own.Name == column.Name);
            var values = ReadValues(column, variable);

            // Each later confounder keeps one term.
            var room = AnalysesSpec.MaxTerms - CountTerms(chosen) - (plan.Confounders.Count - place - 1);
            var levels = Merge(variable, values, patients.FindAll(row => !double.IsNaN(values[row])), room);
            chosen.Add(new Candidate(levels, Array.ConvertAll(values, levels.Convert)));
        }

        return chosen;
    }

    private CodeLevels Merge(Variable variable, double[] values, List<int> patients, int maxTerms)
    {
        List<int> Select(List<int> codes) => patients.FindAll(row => codes.Contains((int)values[row]));
        return new LevelMerger(variable, codes => Select(codes).Count, codes => IsLarge(Select(codes))).Merge(maxTerms);
    }

    /// <summary>Lists one row of each included patient with an outcome who is cross-validated.</summary>
    private List<int> ListPatients()
    {
        var sites = plan.Sites.Where(site => training.Contains(new SiteId(site.Id)));
        var hospitals = sites.Select(site => plan.HospitalOf(site.Table, site.Cell)).ToHashSet();
        var rows = Enumerable.Range(0, plan.Rows.Count)
            .Where(row => plan.Rows[row].IsIncluded && outcomes[row] is not null)
            .Where(row => times is null || !double.IsNaN(times[row]))
            .Where(row => hospitals.Contains(plan.Rows[row].Hospital))
            .Where(row => plan.Split is null || SplitMarks.IsTraining(plan.Split.Cells[row]));
        return [.. rows.DistinctBy(row => plan.Rows[row])];
    }

    private IEnumerable<List<int>> ByHospital(List<int> patients) =>
        patients.GroupBy(row => plan.Rows[row].Hospital).Select(own => own.ToList());

    /// <summary>Counts the patients with the event, however many they are. For classes, it counts those of the rarer one.</summary>
    private int CountEvents(List<int> patients)
    {
        var events = patients.Count(row => isEvent[row]);
        return times is null ? Math.Min(events, patients.Count - events) : events;
    }

    /// <summary>The rule of events per variable: terms = events / events per term.</summary>
    private int CountAllowedTerms(List<int> patients, bool hasScore)
    {
        var terms = CountEvents(patients) / StratifiedFit.EventsPerTerm;
        if (hasScore)
            terms--;
        return Math.Min(AnalysesSpec.MaxTerms, terms);
    }

    /// <summary>A level needs enough patients, and half of a term's events.</summary>
    private bool IsLarge(List<int> level) => level.Count >= Tally.MinGroup && CountEvents(level) >= StratifiedFit.EventsPerTerm / 2.0;

    /// <summary>A number needs a scale, and a code large levels.</summary>
    private bool CanHaveRatio(Candidate candidate, List<int> patients)
    {
        if (candidate.Variable.Type == VariableType.Number)
            return candidate.Variable is { Typical: not null, Spread: > 0 };

        var largeLevels = patients.GroupBy(row => candidate.Values[row]).Count(level => IsLarge([.. level]));
        return largeLevels >= Math.Max(2, candidate.Variable.Codes.Length);
    }

    /// <summary>
    /// Gets whether no term follows from the others or from the hospital. It tries the study's regression, stratified by hospital.
    /// </summary>
    private bool AreDistinct(List<Candidate> candidates, List<int> patients)
    {
        var hospitals = ByHospital(patients).Select(own => own.ConvertAll(ToFitRow)).ToList();

        // A code without events loses its information only as the fit proceeds.
        var coefficients = new double[CountTerms(candidates)];
        for (var i = 0; i < StratifiedFit.Steps; i++)
        {
            var derivatives = hospitals.ConvertAll(own => Derive(new Stratum(own, coefficients)));
            var totals = derivatives[0].Select((_, cell) => derivatives.Sum(own => own[cell]));
            var step = new NewtonStep([.. totals], coefficients.Length);

            // The information less this diagonal is positive definite only if all its eigenvalues are above the minimum.
            if (step.Invert(-MinInformation) is null)
                return false;
            coefficients = StratifiedFit.TakeStep(coefficients, step);
        }

        return true;

        double[] Derive(Stratum hospital) => times is null ? hospital.DeriveLogistic() : hospital.DeriveCox();

        FitRow ToFitRow(int row)
        {
            var terms = candidates.SelectMany(candidate => ClinicalTerms.Encode(candidate.Variable, candidate.Values[row])!);
            return new FitRow([.. terms], isEvent[row], times?[row] ?? 0);
        }
    }

    /// <param name="Values">The number or the level in each row; NaN where it is missing.</param>
    private sealed record Candidate(CodeLevels Levels, double[] Values)
    {
        public Variable Variable => Levels.Variable;
    }
}
