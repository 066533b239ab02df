namespace Lamella.Evidence;

/// <summary>
/// Describes the patients of each hospital of a simulation, as the first table of a paper does. A hospital's cells of a variable are
/// withheld if one of its groups is smaller than the smallest cell; the total is withheld only if it would reveal such a group.
/// </summary>
internal sealed class PatientTable(ReportModel model)
{
    /// <summary>Name of the table in the output folder.</summary>
    public const string FileName = "patients.csv";

    public const string Withheld = "withheld";

    private readonly StudyProtocol protocol = model.Protocol;
    private readonly int minimum = model.Protocol.Reporting.MinimumCell;
    private readonly ImmutableArray<SiteSummary> sites = model.Sites;

    private readonly List<StudyPatient[]> columns =
        [.. model.Sites.Select(site => site.Site).Order().Select(site => model.Patients.Where(p => p.Site == site).ToArray())];

    /// <summary>Gets whether training and test patients differ; in a cross-validation everybody is both.</summary>
    private bool HasSets => protocol.Split is not CrossValidation;

    public IEnumerable<PatientRow> Rows()
    {
        yield return Row("Patients", p => $"{p.Length}", _ => false);
        foreach (var row in Outcomes())
            yield return row with { IsOutcome = true };

        for (var i = 0; i < protocol.Inputs.Clinical.Length; i++)
        {
            foreach (var row in Variable(protocol.Dictionary.First(v => v.Name == protocol.Inputs.Clinical[i]), i))
                yield return row;
        }
    }

    /// <summary>Gets the codes of a variable: of a code variable, or 0 and 1 of a number that has no other values.</summary>
    private static ImmutableArray<string> CodesOf(Variable variable, int index, IEnumerable<StudyPatient> patients) =>
        variable.Type == VariableType.Code ? variable.Codes
        : patients.All(p => p.Values[index] is 0 or 1 or double.NaN) ? ["0", "1"] : [];

    /// <summary>Gets whether a mean rests on a few values, or on a few that differ from the usual one.</summary>
    private bool HasFewValues(List<double> known)
    {
        var unusual = known.Count - known.CountBy(value => value).Select(same => same.Value).DefaultIfEmpty().Max();
        return IsCell(known.Count) || IsCell(unusual);
    }

    private IEnumerable<PatientRow> Outcomes()
    {
        // Who could subtract the counts of the training patients from these would know withheld ones of the test patients.
        bool IsSmall(StudyPatient[] patients) => sites.Where(s => patients.Any(p => p.Site == s.Site)).ToList() switch
        {
            [var one] => WithholdsOutcomes(one),
            var some when HasSets && patients.Length < columns.Sum(c => c.Count(p => some.Exists(s => s.Site == p.Site))) =>
                some.Exists(WithholdsOutcomes),
            _ => patients.CountBy(p => p.Outcome).Any(outcome => IsCell(outcome.Value)) || HasOneOutcome(patients),
        };
        string Share(StudyPatient[] patients, float value) => Count(patients.Count(p => p.Outcome == value), patients.Length);
        switch (protocol.Task)
        {
            case BinaryTask binary:
                yield return Row($"{binary.Outcome} = {binary.PositiveName}", p => Share(p, 1), IsSmall);
                break;
            case MulticlassTask several:
                for (var c = 0; c < several.Classes.Length; c++)
                    yield return Row($"{several.Outcome} = {several.Classes[c]}", p => Share(p, c), IsSmall);
                break;
            case SurvivalTask survival:
                yield return Row("Events", p => Share(p, 1), IsSmall);
                var time = protocol.Dictionary.FirstOrDefault(v => v.Name == survival.Time);
                yield return Row($"Median follow-up{Unit(time)}, by reverse Kaplan-Meier", FollowUp, IsFew);
                if (columns.Exists(c => c.Any(p => p.Time <= 0)))
                    yield return Row("Without follow-up", p => Count(p.Count(x => x.Time <= 0), p.Length),
                        p => IsCell(p.Count(x => x.Time <= 0)));
                break;
            default:
                yield return Row($"{protocol.Task.OutcomeVariables[0]}, mean (SD)", p => Mean(p.Select(x => (double)x.Outcome)),
                    p => IsFew(p) || HasOneOutcome(p));
                break;
        }
    }

    private IEnumerable<PatientRow> Variable(Variable variable, int index)
    {
        var codes = CodesOf(variable, index, columns.SelectMany(c => c));
        IEnumerable<double> Known(StudyPatient[] patients) => patients.Select(p => p.Values[index]).Where(v => !double.IsNaN(v));
        int Missing(StudyPatient[] patients) => patients.Count(p => double.IsNaN(p.Values[index]));
        bool IsSmall(StudyPatient[] patients) => IsCell(Missing(patients))
            || codes.Where((_, code) => IsCell(patients.Count(p => p.Values[index] == code))).Any();

        // Of a number that is 0 or 1, the second says all.
        for (var code = variable.Type == VariableType.Code ? 0 : 1; code < codes.Length; code++)
        {
            yield return Row(variable.Type == VariableType.Code ? $"{variable.Name} = {codes[code]}" : variable.Name,
                p => Count(p.Count(x => x.Values[index] == code), Known(p).Count()), IsSmall);
        }

        if (codes.IsEmpty)
            yield return Row($"{variable.Name}{Unit(variable)}, mean (SD)", p => Mean(Known(p)), p => HasFewValues([.. Known(p)]));
        if (columns.Sum(Missing) > 0)
            yield return Row($"{variable.Name}, missing", p => Count(Missing(p), p.Length), IsSmall);
    }

    private PatientRow Row(string label, Func<StudyPatient[], string> cell, Func<StudyPatient[], bool> isSmall)
    {
        string Show(StudyPatient[] patients) => isSmall(patients) ? Withheld : cell(patients);
        var cells = columns.ConvertAll(patients => patients.Length == 0 ? "\u2013" : Show(patients));
        StudyPatient[] all = [.. columns.SelectMany(c => c)];
        StudyPatient[][] groups = HasSets ? [all, [.. all.Where(p => !p.IsTest)], [.. all.Where(p => p.IsTest)]] : [all];
        StudyPatient[] hidden = [.. columns.Where((_, c) => cells[c] == Withheld).SelectMany(c => c)];
        bool IsWithheld(int group) => group == 0 ? hidden.Length > 0 && isSmall(hidden) : hidden.Length > 0 || groups[1..].Any(isSmall);
        var totals = groups.Select((g, i) => IsWithheld(i) ? Withheld : g.Length == 0 ? "\u2013" : cell(g));
        return new PatientRow(label, IsOutcome: false, [.. cells], [.. totals]);
    }

    private bool WithholdsOutcomes(SiteSummary site) =>
        site.WithholdsOutcomes(minimum, isTest: false) || site.WithholdsOutcomes(minimum, isTest: true);

    private bool IsCell(int patients) => patients > 0 && patients < minimum;

    private bool HasOneOutcome(StudyPatient[] patients) => minimum > 1 && patients.DistinctBy(p => p.Outcome).Count() == 1;

    private bool IsFew(StudyPatient[] patients) => IsCell(patients.Length);

    private static string Count(int count, int all) => all == 0 ? "\u2013" : $"{count} ({100.0 * count / all:0.0} %)";

    private static string Mean(IEnumerable<double> values)
    {
        var spread = Spread.Of(values.Select(v => (double?)v));
        return spread.Mean is { } mean ? $"{Short(mean)} ({(spread.Deviation is { } deviation ? Short(deviation) : "\u2013")})" : "\u2013";
    }

    /// <summary>Formats a number with about three digits.</summary>
    private static string Short(double value) =>
        value.ToString(Math.Abs(value) switch { >= 100 => "0", >= 10 => "0.0", >= 0.1 => "0.00", _ => "G2" });

    /// <summary>Gets the median follow-up by the reverse Kaplan-Meier method (Schemper and Smith 1996): censoring is the event.</summary>
    private static string FollowUp(StudyPatient[] patients)
    {
        var steps = KaplanMeier.Of([.. patients.Select(p => p.Time)], [.. patients.Select(p => 1 - p.Outcome)]);
        var at = steps.FirstOrDefault(s => s.Survival <= 0.5);
        return at.AtRisk == 0 ? "not reached" : at.Time.ToString("0.#");
    }

    private static string Unit(Variable? variable) => variable?.Unit is { Length: > 0 } unit ? $" ({unit})" : "";
}
