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

    /// <summary>Tries stage, grade and age, then the others in the table's order, and keeps each that the patients bear.</summary>
    /// <param name="hasScore">Whether the score of the slides is a further term.</param>
    public List<Variable> Choose(bool hasScore)
    {
        var patients = ListPatients();
        var completeCases = patients;
        var chosen = new List<Candidate>();
        foreach (var column in plan.Variables.Where(plan.IsPredictor).OrderBy(c => DraftAnalyses.RankTerm(c.Name)))
        {
            if (chosen.Count == AnalysesSpec.MaxTerms)
                break;

            var candidate = new Candidate(dictionary.First(v => v.Name == column.Name), Read(column));
            var remaining = completeCases.FindAll(row => candidate.Cells[row] is not null);
            if (remaining.Count < DraftAnalyses.MinComplete * patients.Count)
                continue;

            List<Candidate> extended = [.. chosen, candidate];
            if (CountTerms(extended) > CountAllowedTerms(remaining, hasScore))
                continue;
            if (!CanHaveRatio(candidate, remaining) || !AreDistinct(extended, remaining))
                continue;

            chosen = extended;
            completeCases = remaining;
        }

        return chosen.ConvertAll(candidate => candidate.Variable);
    }

    private static string?[] Read(DraftColumn column)
    {
        var missing = DraftGuess.Missing(column).ToHashSet();
        return [.. column.Cells.Select(cell => cell.Length == 0 || missing.Contains(cell) ? null : CodeNormaliser.Of(cell))];
    }

    private static int CountTerms(List<Candidate> candidates) => candidates.Sum(c => ClinicalTerms.List(c.Variable).Count());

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

    /// <summary>A number needs a scale. Each code needs enough patients, and half of a term's events.</summary>
    private bool CanHaveRatio(Candidate candidate, List<int> patients)
    {
        if (candidate.Variable.Type == VariableType.Number)
            return candidate.Variable is { Typical: not null, Spread: > 0 };

        var largeLevels = patients.GroupBy(row => candidate.Cells[row])
            .Where(level => level.Count() >= Tally.MinGroup)
            .Count(level => CountEvents([.. level]) >= StratifiedFit.EventsPerTerm / 2.0);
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
            var terms = candidates.SelectMany(candidate => ClinicalTerms.Encode(candidate.Variable, candidate.GetValue(row))!);
            return new FitRow([.. terms], isEvent[row], times?[row] ?? 0);
        }
    }

    /// <param name="Cells">The variable's cell in each row; null where it is missing.</param>
    private sealed record Candidate(Variable Variable, string?[] Cells)
    {
        /// <summary>Gets the index of a code, or a number. An unreadable number counts as the typical one.</summary>
        public double GetValue(int row)
        {
            var cell = Cells[row]!;
            if (Variable.Type == VariableType.Code)
                return Variable.Codes.Select(CodeNormaliser.Of).ToList().IndexOf(cell);
            if (double.TryParse(cell.Replace(',', '.'), CultureInfo.InvariantCulture, out var number) && double.IsFinite(number))
                return number;
            return Variable.Typical!.Value;
        }
    }
}
