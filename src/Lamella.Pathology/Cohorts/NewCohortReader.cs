namespace Lamella.Pathology;

/// <summary>
/// Reads the patients to whom a finished model is applied, and selects them and their slides as its study did. They are the cohort's test
/// set, and need no outcome. A criterion about which the tables say nothing excludes nobody.
/// </summary>
internal static class NewCohortReader
{
    /// <param name="map">Where they are, with paths in full. Without tables, each bag or each patient of a store is one.</param>
    /// <exception cref="LamellaException">The tables or the map are invalid. The message lists all errors.</exception>
    public static Cohort Read(StudyProtocol protocol, SiteId site, SiteMap map)
    {
        if (map.Tables.IsEmpty && map.Slides is { } slides)
        {
            // A store that was extracted without a table names no patients.
            var table = new TableMap(slides.File, slides.Patient);
            map = DelimitedTable.Read(folder: "/", table).Rows.Count > 0 ? map with { Tables = [table] } : map with { Slides = null };
        }

        if (map.Tables.IsEmpty)
            return ReadFolder(protocol, site, map);

        var problems = new CohortProblems(null);
        MapValidator.Check(protocol, map, problems);
        var joined = new JoinedTables(folder: "/", map, problems, notes: []);
        var candidates = new Candidates(joined);
        candidates.Exclude(Exclusion.Withdrawn, map.Without.ToHashSet(ComposedText.Comparer).Contains);

        var criteria = (protocol.Include ?? []).Where(criterion => !protocol.Task.OutcomeVariables.Contains(criterion.Variable)).ToList();
        var stated = criteria.FindAll(criterion => IsStated(protocol, map, joined, criterion.Variable));
        var notes = DescribeUnchecked(criteria.Except(stated));
        var readsSlides = protocol.Inputs.Bags is not null;
        var applied = protocol with { Include = [.. stated], RequireSlides = readsSlides, Stain = readsSlides ? protocol.Stain : null };
        var known = new KnownPatients { AreNew = true };
        var selected = new SelectedPatients(applied, map, folder: "/", joined, candidates, problems, notes, known);
        problems.ThrowIfAny();
        return Create(site, selected.Patients, notes) with
        {
            Doubts = selected.Doubts,
            LeftOut = candidates.LeftOut,
            Tables = joined,
            Listed = selected.Listed,
            SlideDoubts = selected.SlideDoubts,
            Slides = [.. selected.Slides],
        };
    }

    /// <summary>Reads the inputs of patients, and the outcomes that they have. One that is missing or cannot be read is NaN.</summary>
    public static List<CohortPatient> ReadValues(StudyProtocol protocol, SiteMap map, JoinedTables joined, List<string> ids,
        CohortProblems problems, List<string> notes)
    {
        var inputs = protocol.Inputs.Clinical.Select(name => new VariableReader(protocol, map, joined, name)).ToList();
        var hasOutcome = protocol.Task.OutcomeVariables.All(name => HasColumns(map, joined, name));
        var outcome = hasOutcome ? new OutcomeReader(protocol, map, joined) : null;
        var omitted = inputs.ToDictionary(input => input, input => ListWithRareCode(input, ids));
        var patients = new List<CohortPatient>();
        foreach (var id in ids)
        {
            var (value, time) = outcome?.Read(id) ?? (float.NaN, float.NaN);
            var unlisted = inputs.FindAll(input => omitted[input].Contains(id));
            var values = inputs.Select(input => unlisted.Contains(input) ? double.NaN : input.Read(id));
            patients.Add(new CohortPatient(id, [.. values], value, time) { Unlisted = [.. unlisted.Select(own => own.Variable.Name)] });
        }

        inputs.ForEach(input => input.Report(problems, notes));
        return patients;
    }

    /// <summary>
    /// Lists the patients with a rare word that the model does not know, who only lose their own results. A frequent code is probably
    /// another name of a known one, and an unknown number puts all of a column's numbers in doubt, so these remain errors.
    /// </summary>
    private static HashSet<string> ListWithRareCode(VariableReader input, List<string> ids)
    {
        var byCode = ids.Where(input.HasUnlistedCode).GroupBy(id => input.FindUnlistedCode(id)!);
        var rare = byCode.Where(same => same.Count() < Variable.MinPatientsOfCode && double.IsNaN(NumberCell.Parse(same.Key, '.')));
        return [.. rare.SelectMany(same => same)];
    }

    private static Cohort ReadFolder(StudyProtocol protocol, SiteId site, SiteMap map)
    {
        var listed = new ListedSlides(folder: "/", map, joined: null);
        var slides = listed.Slides.ExceptBy(map.Without, slide => slide.Patient, ComposedText.Comparer).ToList();
        var problems = new CohortProblems(null);
        var unusable = UnusableSlides.List(slides, readsValues: true, problems);
        problems.ThrowIfAny();

        var patients = slides.Where(slide => !unusable.ContainsKey(slide)).OrderBy(slide => slide.Patient, StringComparer.Ordinal)
            .Select(slide => new CohortPatient(slide.Patient, Values: [], float.NaN, float.NaN));
        return Create(site, patients, DescribeUnchecked(protocol.Include ?? [])) with
        {
            LeftOut = unusable.Keys.ToDictionary(slide => slide.Patient, _ => Exclusion.NoSlide),
            Listed = listed,
            Slides = [.. slides.Select(slide => unusable.GetValueOrDefault(slide, slide))],
        };
    }

    private static Cohort Create(SiteId site, IEnumerable<CohortPatient> patients, List<string> notes) =>
        new(site, Train: [], Test: [.. patients], Notes: [.. notes]) { Drawn = [], DrawnTests = [], Summed = [] };

    private static List<string> DescribeUnchecked(IEnumerable<Criterion> criteria) =>
        [.. criteria.Select(criterion => $"Not checked: the study included only {criterion.Describe()}. No table states that here.")];

    private static bool HasColumns(SiteMap map, JoinedTables joined, string variable)
    {
        var (ends, start) = VariableReader.SourceOf(map, variable);
        return ends.All(joined.Has) && (start.Length == 0 || joined.Has(start));
    }

    private static bool IsStated(StudyProtocol protocol, SiteMap map, JoinedTables joined, string variable)
    {
        if (!map.HasNoColumnFor(variable) && !HasColumns(map, joined, variable))
            return false;
        return joined.Patients.Any(new VariableReader(protocol, map, joined, variable).IsFilled);
    }
}
