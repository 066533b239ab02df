namespace Lamella.Pathology;

/// <summary>
/// Reads a site's tables into a cohort: (1) join and filter the tables, (2) read variables and outcome of eligible patients, (3) split
/// patients into training and test sets, (4) apply the map's limit and the protocol's negative control, and divide the training patients
/// once more where settings are chosen, (5) remove excluded patients. Step 5 comes last, so that an exclusion does not move other patients
/// between the sets.
/// </summary>
public static class CohortReader
{
    /// <summary>Reads the cohort of <paramref name="site"/> for a run.</summary>
    /// <param name="folder">Folder to which the map's paths are relative.</param>
    /// <param name="seed">The run's seed for split, limit and permutation.</param>
    /// <param name="source">The source of random draws; null for the site's public one.</param>
    /// <param name="isTrained">Gets whether a finished model that the study tests was trained on a patient; null for none.</param>
    /// <exception cref="LamellaException">The tables or the map are invalid. The message lists all errors.</exception>
    public static Cohort Read(StudyProtocol protocol, SiteId site, SiteMap map, string folder, ulong seed, DrawSource? source = null,
        Func<string, bool>? isTrained = null)
    {
        var draws = source ?? site;
        var (problems, notes, gaps) = (new CohortProblems(site), new List<string>(), new List<string>());
        MapValidator.Check(protocol, map, problems);
        var joined = new JoinedTables(folder, map, problems, notes);                                   // (1)
        var eligible = new EligiblePatients(protocol, map, folder, joined, joined.Patients, problems, notes);
        var patients = ReadPatients(protocol, map, joined, eligible.Ids, problems, notes, gaps);       // (2)
        var external = protocol.Sites.First(s => s.Id == site).Role == SiteRole.External;
        var outer = (protocol.Split as FoldSplit)?.Within ?? new OuterSplit(protocol.Split, seed);
        var withOutcome = patients.Count;
        var doubts = FindDoubts(protocol, map, eligible, patients);
        ImmutableArray<CohortPatient> heldOut = [];
        if (protocol.Split is CrossValidation crossValidation && crossValidation.HasTestSetAt(site))
        {
            // A hospital that cannot train still keeps its training patients out of the test set.
            var marked = SplitByMarks(map, patients, joined, problems, notes);
            patients = [.. external ? marked.Test : marked.Train];
            heldOut = external ? [] : marked.Test;
        }

        var (train, test) = Split(outer, protocol, draws, map, external, patients, joined, problems, notes); // (3)
        var validation = PatientSplit.DrawValidation(protocol, site, draws, patients, train);
        if (!validation.IsEmpty && outer.Split is not ColumnSplit)
            (train, test) = Divide(patients, PatientSplit.DrawBeside(validation, patients, outer, protocol.Task, draws));
        problems.ThrowIfAny();
        if (withOutcome == 0 && eligible.Doubts.Count > 0)
            throw DataDoubt.ToException(eligible.Doubts);
        if (isTrained is not null && test.RemoveAll(p => isTrained(p.Id)) is var others && others.Length < test.Length)
        {
            notes.Add($"The model was trained on {test.Length - others.Length} patients, who are not tested.");
            test = others;
        }

        var (found, split) = (eligible.Ids.Count, train.Union(test).Count());
        var folds = external ? 0 : FoldFits.FoldsOf(protocol);
        ImmutableArray<CohortPatient> summed = outer.Split.IsSameForAllSeeds && !protocol.Plan.CoversTests ? train : [.. patients];
        train = Limit(train, map.Limit, site, draws, outer.Seed, notes);                                            // (4)
        (string Reason, int Patients)[] excluded = [
            .. eligible.Excluded, (ExclusionReasons.NoOutcome, found - withOutcome),
            (ExclusionReasons.NoSet, withOutcome - split - heldOut.Length),
            (ExclusionReasons.Limit, split - train.Union(test).Count())];
        if (protocol.Reporting.PermuteOutcome)
            train = Permute(train, draws, outer.Seed);
        if (protocol.Split is FoldSplit { Within: not null } inner)
            (train, test) = Divide(train, PatientSplit.Fold(train, inner, protocol.Task, draws, seed));
        var (drawn, drawnTests) = (train.Select(p => p.Id).ToImmutableArray(), test.Select(p => p.Id).ToImmutableArray());
        if (!map.Without.IsEmpty)                                                                      // (5)
            (train, test, summed) = (Without(train, map), Without(test, map), WithStandIns(Without(summed, map), summed.Length, draws));
        // A hospital that is too small to train may have nobody who is marked for the test set.
        var mayBeEmpty = external && withOutcome > 0 && protocol.Split is CrossValidation { TestSet: true };
        if (!mayBeEmpty)
            RequirePatients(site, external, train, [.. test, .. heldOut], notes);

        // Where the report rests on totals, a small hospital counts like any other.
        if (!protocol.Plan.HasTotals)
        {
            NoteClasses(protocol.Task, "training", train, notes);
            NoteClasses(protocol.Task, "test", test, notes);
            if (WithheldNote.Of(protocol, external ? null : outer.Split, test, Without([.. patients], map)) is { } withheld)
                notes.Add(withheld);
        }

        return new Cohort(site, train, test, [.. notes.Distinct()])
        {
            Drawn = drawn,
            DrawnTests = drawnTests,
            Validation = validation.Intersect(drawn),
            Summed = summed,
            TestShare = folds > 0 ? 1.0 / folds : (double)drawnTests.Length / split,
            DealFolds = folds > 0 ? deal => PatientSplit.Deal(patients, folds, protocol.Task, draws, deal,
                first: !protocol.Plan.HasTotals ? 0 : draws.Open(deal, Purposes.FirstFold).NextInt(folds)) : null,
            HeldOut = Without(heldOut, map),
            DrawnHeldOut = [.. heldOut.Select(p => p.Id)],
            Gaps = [.. gaps],
            Doubts = doubts,
            Excluded = [.. excluded.Where(e => e.Patients > 0)],
        };
    }

    /// <summary>Reads patients of no study: all of them, also those without an outcome, whose value is NaN.</summary>
    /// <param name="folder">Folder to which the map's paths are relative.</param>
    /// <exception cref="LamellaException">The tables or the map are invalid. The message lists all errors.</exception>
    public static ImmutableArray<CohortPatient> ReadAll(StudyProtocol protocol, SiteMap map, string folder) =>
        ReadAll(protocol, map, folder, []);

    /// <summary>Reads patients of no study, and notes how their inputs were read.</summary>
    /// <param name="notes">Receives what was decided about cells that the map does not explain.</param>
    /// <exception cref="LamellaException">The tables or the map are invalid. The message lists all errors.</exception>
    public static ImmutableArray<CohortPatient> ReadAll(StudyProtocol protocol, SiteMap map, string folder, List<string> notes)
    {
        var problems = new CohortProblems(null);
        MapValidator.Check(protocol, map, problems);
        var joined = new JoinedTables(folder, map, problems, []);
        var inputs = protocol.Inputs.Clinical.Select(name => new VariableReader(protocol, map, joined, name)).ToList();
        var outcome = protocol.Task.OutcomeVariables.All(name => joined.Has(VariableReader.SourceOf(map, name).To[0]))
            ? new OutcomeReader(protocol, map, joined) : null;
        var patients = joined.Patients.Where(id => !map.Without.Contains(id, ComposedText.Comparer)).Select(id =>
        {
            var (value, time) = outcome?.Read(id) ?? (float.NaN, float.NaN);
            return new CohortPatient(id, [.. inputs.Select(v => v.Read(id))], value, time);
        }).ToImmutableArray();
        outcome?.Report(problems, []);
        inputs.ForEach(v => v.Report(problems, notes));
        problems.ThrowIfAny();
        return patients;
    }

    /// <summary>
    /// Reads the patients whom a study would have, as its training set, which may be empty. Those who withdrew consent are counted nowhere.
    /// </summary>
    /// <exception cref="LamellaException">The tables or the map are invalid. The message lists all errors.</exception>
    internal static Cohort ReadEligible(StudyProtocol protocol, SiteId site, SiteMap map, string folder)
    {
        var problems = new CohortProblems(site);
        MapValidator.Check(protocol, map, problems);
        var joined = new JoinedTables(folder, map, problems, []);
        var consenting = joined.Patients.Except(map.Without, ComposedText.Comparer);
        var eligible = new EligiblePatients(protocol, map, folder, joined, consenting, problems, []);
        var patients = ReadPatients(protocol, map, joined, eligible.Ids, problems, [], []);
        problems.ThrowIfAny();
        return new Cohort(site, [.. patients], [], [])
        {
            Drawn = [],
            DrawnTests = [],
            Summed = [],
            Doubts = FindDoubts(protocol, map, eligible, patients),
            Excluded = [.. eligible.Excluded, (ExclusionReasons.NoOutcome, eligible.Ids.Count - patients.Count)],
        };
    }

    private static ImmutableArray<DataDoubt> FindDoubts(StudyProtocol protocol, SiteMap map, EligiblePatients eligible,
        List<CohortPatient> patients) =>
        [.. eligible.Doubts.Concat(CohortDoubts.Of(protocol, map, patients)).DistinctBy(doubt => doubt.Variable)];

    private static ImmutableArray<CohortPatient> Without(ImmutableArray<CohortPatient> patients, SiteMap map) =>
        [.. patients.Where(p => !map.Without.Contains(p.Id, ComposedText.Comparer))];

    private static ImmutableArray<CohortPatient> WithStandIns(ImmutableArray<CohortPatient> patients, int count, DrawSource draws)
    {
        var stream = draws.Open(0, Purposes.StandIns);
        var all = patients.ToBuilder();
        while (all.Count < count && patients.Length > 0)
            all.Add(patients[stream.NextInt(patients.Length)]);
        return all.ToImmutable();
    }

    private static List<CohortPatient> ReadPatients(StudyProtocol protocol, SiteMap map, JoinedTables joined, List<string> ids,
        CohortProblems problems, List<string> notes, List<string> gaps)
    {
        var outcome = new OutcomeReader(protocol, map, joined);
        var analysed = protocol.Analyses?.ListVariables() ?? [];
        var names = protocol.Inputs.Clinical.Union(analysed).ToList();
        var inputs = names.ConvertAll(name => new VariableReader(protocol, map, joined, name));
        var patients = new List<CohortPatient>();
        foreach (var id in ids)
        {
            var (values, result) = (inputs.Select(v => v.Read(id)).ToImmutableArray(), outcome.Read(id));
            if (result is { } known)
                patients.Add(new CohortPatient(id, values[..protocol.Inputs.Clinical.Length], known.Value, known.Time)
                {
                    Analysed = [.. analysed.Select(name => values[names.IndexOf(name)])],
                });
        }

        outcome.Report(problems, notes);
        inputs.ForEach(v => v.Report(problems, notes));
        if (ids.Count > patients.Count)
            notes.Add($"{ids.Count - patients.Count} patients have no outcome and are excluded.");
        var used = Without([.. patients], map);
        for (var i = 0; i < protocol.Inputs.Clinical.Length; i++)
        {
            if (used.Count(p => double.IsNaN(p.Values[i])) is var missing and > 0)
                gaps.Add($"Variable '{protocol.Inputs.Clinical[i]}' is missing for {missing} of {used.Length} patients.");
        }

        notes.AddRange(gaps);
        return patients;
    }

    private static (ImmutableArray<CohortPatient> Train, ImmutableArray<CohortPatient> Test) Split(
        OuterSplit split, StudyProtocol protocol, DrawSource draws, SiteMap map, bool external, List<CohortPatient> patients,
        JoinedTables joined, CohortProblems problems, List<string> notes)
    {
        if (external && (split.Split is not ColumnSplit || map.Split is null))
            return ([], [.. patients]);
        if (split.Split is ColumnSplit)
        {
            var marked = SplitByMarks(map, patients, joined, problems, notes);
            return external ? ([], [.. patients.Intersect(marked.Train.Concat(marked.Test))]) : marked;
        }

        return split.Split is CrossValidation ? ([.. patients], [.. patients])
            : Divide(patients, protocol.Plan.Guarantee is null ? PatientSplit.DrawBeside([], patients, split, protocol.Task, draws)
                : PatientSplit.DrawEach(patients, (SeededSplit)split.Split, draws, split.Seed));
    }

    private static (ImmutableArray<CohortPatient> Train, ImmutableArray<CohortPatient> Test) SplitByMarks(
        SiteMap map, List<CohortPatient> patients, JoinedTables joined, CohortProblems problems, List<string> notes)
    {
        if (map.Split is not { } column)
        {
            problems.Add(ErrorCodes.MapInvalid, "The protocol reads the split from a column, but the site's map has no 'split' entry.",
                "Add split: {column: ..., train: ..., test: ...} to the map.");
            return ([], []);
        }

        var (train, test) = PatientSplit.ByColumn(patients, column, joined, problems, notes);
        return ([.. patients.Where(p => train.Contains(p.Id))], [.. patients.Where(p => test.Contains(p.Id))]);
    }

    private static (ImmutableArray<CohortPatient> Train, ImmutableArray<CohortPatient> Test) Divide(
        IReadOnlyCollection<CohortPatient> patients, HashSet<string> test) =>
        ([.. patients.Where(p => !test.Contains(p.Id))], [.. patients.Where(p => test.Contains(p.Id))]);

    private static ImmutableArray<CohortPatient> Limit(ImmutableArray<CohortPatient> train, TrainingLimit? limit, SiteId site,
        DrawSource draws, ulong seed, List<string> notes)
    {
        if (limit is null || train.IsEmpty)
            return train;
        var drawn = train.ToArray();
        draws.Open(seed, Purposes.TrainingLimit).Shuffle(drawn.AsSpan());
        var kept = limit.Positives is { } positives
            ? drawn.Where(p => p.OutcomeValue == 1).Take(positives)
                .Concat(drawn.Where(p => p.OutcomeValue != 1).Take(limit.Train - positives)).ToList()
            : drawn.Take(limit.Train).ToList();
        if (kept.Count < limit.Train || (limit.Positives is { } asked && kept.Count(p => p.OutcomeValue == 1) < asked))
            throw new LamellaException(ErrorCodes.MapInvalid, $"Site '{site}': the map's limit requires {limit.Train} training "
                + $"patients{(limit.Positives is { } p ? $", {p} of them positive" : "")}; the site has {train.Length}, "
                + $"{train.Count(x => x.OutcomeValue == 1)} of them positive.", "Lower the limit, or remove it.");
        notes.Add($"The map's limit selects {kept.Count} of {train.Length} training patients.");
        return [.. kept.OrderBy(p => p.Id, StringComparer.Ordinal)];
    }

    private static ImmutableArray<CohortPatient> Permute(ImmutableArray<CohortPatient> train, DrawSource draws, ulong seed)
    {
        var outcomes = train.Select(p => (p.OutcomeValue, p.OutcomeTime)).ToArray();
        draws.Open(seed, Purposes.Permutation).Shuffle(outcomes.AsSpan());
        return [.. train.Select((p, i) => p with { OutcomeValue = outcomes[i].OutcomeValue, OutcomeTime = outcomes[i].OutcomeTime })];
    }

    private static void RequirePatients(SiteId site, bool external, ImmutableArray<CohortPatient> train, ImmutableArray<CohortPatient> test,
        List<string> notes)
    {
        if (external ? test.IsEmpty : train.IsEmpty)
            throw new LamellaException(ErrorCodes.CohortEmpty, $"Site '{site}' has no {(external ? "test" : "training")} patients. "
                + $"{string.Join(" ", notes)}".TrimEnd(), "In the site's map, check the filter, the values for train and test, and "
                + "the codes of the outcome." + (external || test.IsEmpty ? ""
                    : $" A hospital with too few patients for this split can only test: set sites.{site}.role=external"));
    }

    private static void NoteClasses(TaskSpec task, string part, ImmutableArray<CohortPatient> patients, List<string> notes)
    {
        if (patients.IsEmpty && part == "test")
            notes.Add("This site has no test patients, so its metrics are undefined.");
        else if (task is not RegressionTask && patients.Length > 0 && patients.Select(p => p.OutcomeValue).Distinct().Count() == 1)
            notes.Add($"All {patients.Length} {part} patients have the same {(task is SurvivalTask ? "event status" : "class")}.");
    }
}
