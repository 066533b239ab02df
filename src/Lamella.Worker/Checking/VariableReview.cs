namespace Lamella.Worker;

/// <summary>Checks one predictor at all sites for problems that would mislead a model.</summary>
/// <param name="input">Index of the clinical input.</param>
internal sealed class VariableReview(StudyProtocol protocol, IReadOnlyList<Cohort> cohorts, int input)
{
    /// <summary>Minimum number of patients for a finding.</summary>
    private const int MinPatients = 10;

    private const int MaxCodesShown = 3;

    /// <summary>A large difference of two means in standard deviations (Cohen 1988).</summary>
    private const double LargeShift = 0.8;

    /// <summary>Probability below which a finding is not due to chance.</summary>
    private const double ByChance = 0.001;

    /// <summary>A large difference between two shares of patients.</summary>
    private const double LargeShareShift = 0.4;

    private readonly Variable variable = protocol.Dictionary.First(v => v.Name == protocol.Inputs.Clinical[input]);
    private readonly List<(SiteId Site, List<double> Known)> sites =
        [.. cohorts.Select(c => (c.Site, PatientsOf(c).Select(p => p.Values[input]).Where(v => !double.IsNaN(v)).Order().ToList()))];

    private bool IsNumber => variable.Type == VariableType.Number;

    /// <summary>Gets the predictor's name.</summary>
    public string Name => variable.Name;

    /// <summary>Finds all problems.</summary>
    public IEnumerable<VariableFinding> Find()
    {
        var all = sites.SelectMany(s => s.Known).Order().ToList();
        if (all.Count == 0 || all[0] == all[^1])
        {
            yield return Found(VariableFault.Constant, null, all.Count == 0 ? "no value anywhere" : $"{Words(all[0])} for every patient");
            yield break;
        }

        var odd = IsNumber ? FarOff(all).ToList() : [];
        foreach (var value in odd)
        {
            var counts = sites.Select(s => (s.Site, Count: s.Known.Count(v => v == value), All: s.Known.Count)).Where(s => s.Count > 0)
                .Select(c => $"{(c.Count == c.All ? "all " : "")}{Readable.Counted(c.Count, "patient")} of {c.Site}");
            yield return Found(VariableFault.Outlier, null, $"{Words(value)} is far from all other "
                + $"values: {Some(counts)}. "
                + $"{IfNotKnown(value)}");
        }

        if (Gaps() is { } gaps)
            yield return Found(VariableFault.MissingValues, null, gaps);
        foreach (var (site, known) in sites.Where(s => IsConstant(s.Known, all) && !odd.Contains(s.Known[0])))
        {
            var advice = Words(known[0]) == Variable.NotKnown ? "" : $". {IfNotKnown(known[0])}";
            yield return Found(VariableFault.Constant, site, $"{Words(known[0])} for all {known.Count} patients of {site}{advice}");
        }

        var varying = sites.Where(s => !IsConstant(s.Known, all)).Select(s => (s.Site, Known: s.Known.FindAll(v => !odd.Contains(v))))
            .Where(s => s.Known.Count >= MinPatients).ToList();
        if (OtherCodes(varying) is { } codes)
            yield return Found(VariableFault.OtherCodes, null, codes);
        else
        {
            foreach (var shift in Shifts(varying))
                yield return shift;
        }

        var patients = cohorts.SelectMany(PatientsOf).Select(p => (p.Values[input], p.OutcomeValue, p.OutcomeTime));
        if (OutcomeLeak.Find(protocol.Task, variable, patients) is { } leak)
            yield return Found(VariableFault.PredictsOutcome, null, $"{leak.Reason}. If it is unknown at diagnosis, set knownAt: later");
    }

    /// <summary>Summarises a site's values.</summary>
    public string Summary(Cohort cohort)
    {
        var known = sites.First(s => s.Site == cohort.Site).Known;
        var gaps = PatientsOf(cohort).Count() - known.Count;
        var range = known.Count == 0 ? "no value"
            : IsNumber ? known[0] == known[^1] ? $"only {Words(known[0])}"
                : $"{Words(known[0])} to {Words(known[^1])}, median {Words(known[known.Count / 2])}"
            : string.Join(", ", known.GroupBy(v => v).OrderByDescending(g => g.Count()).Take(MaxCodesShown)
                .Select(g => $"{Words(g.Key)}: {(double)g.Count() / known.Count:0 %}"));
        return gaps == 0 ? range : $"{range}; {gaps} missing";
    }

    /// <summary>Returns true if all patients of a site have the same value, and this is unlikely to be chance.</summary>
    private static bool IsConstant(List<double> known, List<double> all) => known.Count > 0 && known[0] == known[^1]
        && Math.Pow((double)(all.Count(v => v == known[0]) - known.Count) / (all.Count - known.Count), known.Count) < ByChance;

    private static string Some(IEnumerable<string> all) =>
        string.Join(", ", all.Take(MaxCodesShown)) + (all.Count() > MaxCodesShown ? $" and {all.Count() - MaxCodesShown} more" : "");

    private static IEnumerable<CohortPatient> PatientsOf(Cohort cohort) => cohort.Patients;

    private VariableFinding Found(VariableFault fault, SiteId? site, string words) => new(variable.Name, fault, site, words);

    private string Words(double value) =>
        IsNumber ? value.ToString(Math.Abs(value) is >= 1e3 and < 1e9 ? "F0" : "G4") : variable.Codes[(int)value];

    /// <summary>Suggests how to declare a value as missing; with full digits, because cells are compared as text.</summary>
    private string IfNotKnown(double value) => IsNumber
        ? $"If it means 'unknown', add missing: [{value.ToString()}] to the line of {variable.Name} in the study's dictionary"
        : $"If it means 'unknown', move it from codes to missing in the line of {variable.Name} in the study's dictionary";

    /// <summary>
    /// Gets the extreme values that are usual for an unknown one, and those that several patients share and that are farther from the next
    /// value than the interquartile range of the others.
    /// </summary>
    private static IEnumerable<double> FarOff(List<double> sorted)
    {
        foreach (var edge in new[] { sorted[0], sorted[^1] })
        {
            var others = sorted.FindAll(v => v != edge);
            var width = others[3 * others.Count / 4] - others[others.Count / 4];
            var next = edge == sorted[0] ? others[0] : others[^1];
            if (others.Count >= MinPatients && (MissingValue.IsUsualNumber(edge, others[0], others[^1])
                || (sorted.Count - others.Count > 1 && width > 0 && Math.Abs(next - edge) > width)))
                yield return edge;
        }
    }

    /// <summary>Finds sites where the value is missing for more than half of the patients, or much more often than elsewhere.</summary>
    private string? Gaps()
    {
        var counts = cohorts.Zip(sites, (cohort, s) => (s.Site, All: PatientsOf(cohort).Count(), s.Known.Count))
            .Select(c => (c.Site, c.All, Missing: c.All - c.Count)).Where(c => c.All >= MinPatients).ToList();
        double ShareElsewhere(SiteId site) =>
            counts.Where(c => c.Site != site).Select(c => (double)c.Missing / c.All).DefaultIfEmpty(1).Average();
        var many = counts.FindAll(c => 2 * c.Missing > c.All || ((double)c.Missing / c.All) - ShareElsewhere(c.Site) > LargeShareShift);
        return many.Count == 0 ? null
            : $"missing for {string.Join(", ", many.Select(c => $"{c.Missing} of {c.All} patients of {c.Site}"))}";
    }

    /// <summary>Finds sites that share no code with another site.</summary>
    private string? OtherCodes(List<(SiteId Site, List<double> Known)> clean)
    {
        var codes = IsNumber ? [] : clean.Select(s => (s.Site, Codes: s.Known.Distinct().ToList())).ToList();
        codes.RemoveAll(s => s.Codes is [var only] && Words(only) == Variable.NotKnown);
        var apart = codes.FindAll(s => codes.Exists(o => !o.Codes.Intersect(s.Codes).Any()));
        if (apart.Count == 0)
            return null;
        var (one, other) = (apart[0], apart.Find(o => !o.Codes.Intersect(apart[0].Codes).Any()));
        return $"sites share no code: {one.Site} has {Some(one.Codes.Select(Words))}; {other.Site} has {Some(other.Codes.Select(Words))}. "
            + (Math.Abs(one.Codes.Count - other.Codes.Count) > 1 ? "So the variable tells the hospital"
                : "If these are other spellings of the same codes, translate them under 'codes' in a site's map, and remove them from "
                    + "the study's dictionary");

    }

    private IEnumerable<VariableFinding> Shifts(List<(SiteId Site, List<double> Known)> clean)
    {
        // With two sites, each differs equally from the other. With more, report the site that differs from most.
        foreach (var (site, known) in clean.Count == 2 ? clean[..1] : clean)
        {
            var others = clean.FindAll(s => s.Site != site);
            if (2 * others.Count(o => Shift(known, o.Known) is not null) > others.Count
                && Shift(known, [.. others.SelectMany(o => o.Known)]) is { } shift)
                yield return Found(VariableFault.Shift, site, $"{shift.Here} at {site}, {shift.Elsewhere} elsewhere");
        }
    }

    /// <summary>Describes the difference between a site's values and the others, if it is large.</summary>
    private (string Here, string Elsewhere)? Shift(List<double> known, List<double> others)
    {
        if (IsNumber)
        {
            var (mean, elsewhere) = (known.Average(), others.Average());
            var deviation = Math.Sqrt((known.Sum(v => (v - mean) * (v - mean)) + others.Sum(v => (v - elsewhere) * (v - elsewhere)))
                / (known.Count + others.Count - 2));
            return Math.Abs(mean - elsewhere) > LargeShift * deviation ? ($"mean {Words(mean)}", Words(elsewhere)) : null;
        }

        // Total variation distance. With few patients and many codes, a large distance may be due to chance.
        var shares = known.Concat(others).Distinct().Select(code =>
            (Code: code, Here: ShareIn(known, code), There: ShareIn(others, code), All: ShareIn([.. known, .. others], code))).ToList();
        var distance = shares.Sum(s => Math.Abs(s.Here - s.There)) / 2;
        var chance = shares.Sum(s => Math.Sqrt(s.All * (1 - s.All) * ((1.0 / known.Count) + (1.0 / others.Count)) / (2 * Math.PI)));
        var (most, here, there, _) = shares.MaxBy(s => Math.Abs(s.Here - s.There));
        return distance > Math.Max(LargeShareShift, 2 * chance) ? ($"{Words(most)} for {here:0 %}", $"{there:0 %}") : null;

        static double ShareIn(List<double> values, double code) => (double)values.Count(v => v == code) / values.Count;
    }
}
