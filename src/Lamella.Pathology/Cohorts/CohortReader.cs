namespace Lamella.Pathology;

/// <summary>
/// Reads a site's tables into a cohort: (1) join and filter the tables, (2) select patients and slides, and read them, (3) split
/// patients into training and test sets, (4) apply the map's limit and the protocol's negative control, and divide the training patients
/// once more where settings are chosen, (5) remove excluded patients. Step 5 comes last, so that an exclusion does not move other patients
/// between the sets. Whoever withdrew consent before the study began is left out from the start.
/// </summary>
internal static class CohortReader
{
    /// <summary>Reads the cohort of <paramref name="site"/> for a run.</summary>
    /// <param name="folder">Folder to which the map's paths are relative.</param>
    /// <param name="seed">The run's seed for split, limit and permutation.</param>
    /// <exception cref="LamellaException">The tables or the map are invalid. The message lists all errors.</exception>
    internal static Cohort ReadWith(StudyProtocol protocol, SiteId site, SiteMap map, string folder, ulong seed, DrawSource draws,
        KnownPatients known)
    {
        var problems = new CohortProblems(site);
        var notes = new List<string>();
        MapValidator.Check(protocol, map, problems);
        var isolatesPatients = protocol.Plan.HasGuarantee(site);
        var joined = new JoinedTables(folder, map, problems, notes, isolatesPatients);                 // (1)
        var uncounted = ListWithOtherIds(protocol, site, map with { Without = known.Withdrawn }, folder);
        var candidates = new Candidates(joined);
        candidates.Exclude(Exclusion.Withdrawn, uncounted.Contains);
        candidates.Exclude(Exclusion.NoMember, id => !known.IsCandidate(id));
        if (known.Earlier is { } earlier)
            UpdateCandidates.Select(protocol, site, candidates, earlier, () => ListEligible(protocol, site, map, folder), notes);
        var selected = new SelectedPatients(protocol, map, folder, joined, candidates, problems, notes, known); // (2)
        if (isolatesPatients)
        {
            IsolationChecks.CheckLimit(map, problems);
            if (protocol.Stain is not null)
                IsolationChecks.CheckCopies(selected.Slides, joined, problems);
        }

        var patients = selected.Patients;
        var withdrawn = Withdrawals.List(map, selected.FirstIds);
        ImmutableArray<CohortPatient> consenting = [.. patients.Where(patient => !withdrawn.Contains(patient.Id))];
        ImmutableArray<string> gaps = [.. PatientValues.DescribeGaps(protocol, consenting)];
        notes.AddRange(gaps);
        var external = protocol.Sites.First(s => s.Id == site).Role == SiteRole.External;
        var withOutcome = patients.Count;
        ImmutableArray<CohortPatient> heldOut = [];
        var secretShare = external ? null : (protocol.Split as CrossValidation)?.TestShare;
        if (secretShare is { } share)
        {
            var drawnSets = Divide(patients, PatientSplit.DrawEach(patients, new SeededSplit(share), draws, seed));
            patients = [.. drawnSets.Train];
            heldOut = drawnSets.Test;
        }
        else if (protocol.Split is CrossValidation crossValidation && crossValidation.HasTestSetAt(site))
        {
            // A hospital that cannot train still keeps its training patients out of the test set.
            var marked = SplitByMarks(map, patients, joined, problems, notes);
            patients = [.. external ? marked.Test : marked.Train];
            heldOut = external ? [] : marked.Test;
        }

        var (train, test) = Split(protocol, seed, draws, map, external, patients, joined, problems, notes); // (3)
        var validation = PatientSplit.DrawValidation(protocol, site, draws, patients, train);
        if (!validation.IsEmpty && protocol.Split is SeededSplit seeded)
            (train, test) = Divide(patients, PatientSplit.DrawBeside(validation, patients, seeded, protocol.Task, draws, seed));
        problems.ThrowIfAny();
        if (withOutcome == 0 && !selected.Doubts.IsEmpty)
            throw DataDoubt.ToException(selected.Doubts);
        var unseen = known.WithoutTrained(test, selected.Slides, notes);
        // A hospital without new patients still adds its masks and noise, so that the others' test can run.
        var testsNewPatients = protocol.IsEvaluation && known.Earlier is not null;
        if (external && unseen.IsEmpty && !test.IsEmpty && !testsNewPatients)
        {
            throw new LamellaException(ErrorCodes.CohortEmpty, $"Site '{site}' has no test patients. {notes[^1]}",
                "Test new patients at this hospital, or leave it out of the study.");
        }

        test = unseen;
        var placed = train.Union(test).ToList();
        var split = placed.Count;
        var folds = external ? 0 : FoldFits.FoldsOf(protocol);
        var trainedUnderAnySeed = protocol.Split.IsSameForAllSeeds ? train : [.. patients];

        // The report spends the privacy budget of those who only test, too.
        var summed = isolatesPatients ? [.. patients, .. heldOut] : trainedUnderAnySeed;
        train = Limit(train, map.Limit, site, draws, seed, notes);                                                  // (4)
        (string Reason, int Patients)[] excluded = [
            .. selected.Excluded,
            (ExclusionReasons.NoSet, candidates.Exclude(Exclusion.NoSet, IsOutside([.. placed, .. heldOut]))),
            (ExclusionReasons.Limit, candidates.Exclude(Exclusion.Limit, IsOutside([.. train, .. test, .. heldOut])))];
        candidates.Exclude(Exclusion.Withdrawn, withdrawn.Contains);
        if (protocol.Reporting.PermuteOutcome)
            train = Permute(train, draws, seed);
        var drawn = new Cohort(site, train, test, Notes: [])
        {
            Drawn = [.. train.Select(p => p.Id)],
            DrawnTests = [.. test.Select(p => p.Id)],
            Validation = validation.Intersect(train.Select(p => p.Id)),
            Summed = summed,
            TestShare = folds > 0 ? 1.0 / folds : (double)test.Length / Math.Max(1, split),
            DealFolds = folds > 0 ? deal => PatientSplit.Deal(patients, folds, protocol.Task, draws, deal,
                first: draws.Open(deal, Purposes.FirstFold).NextInt(folds)) : null,
            HeldOut = heldOut,
            DrawnHeldOut = [.. heldOut.Select(p => p.Id)],
            Gaps = gaps,
            Doubts = selected.Doubts,
            Excluded = [.. excluded.Where(e => e.Patients > 0)],
            LeftOut = candidates.LeftOut,
            Listed = selected.Listed,
            Tables = joined,
            Selected = [.. selected.Patients],
            Slides = [.. selected.Slides],
            FirstIds = selected.FirstIds,
            SlideDoubts = selected.SlideDoubts,
        };
        var cohort = Withdrawals.Apply(drawn, map, draws);                                             // (5)

        // A hospital that is too small to train may have nobody who is marked for the test set.
        // Likewise, the lots may put all patients of a small hospital into that set.
        var mayBeEmpty = secretShare is null ? external && withOutcome > 0 && protocol.Split.ReadsMarks && protocol.Split is CrossValidation
            : !cohort.HeldOut.IsEmpty;
        if (!mayBeEmpty && !testsNewPatients)
            RequirePatients(site, external, cohort.Train, [.. cohort.Test, .. heldOut], notes);

        return cohort with { Notes = [.. notes.Distinct()] };
    }

    /// <summary>
    /// Reads the patients whom a study would have, as its training set, which may be empty. Those who withdrew consent are counted nowhere.
    /// </summary>
    /// <exception cref="LamellaException">The tables or the map are invalid. The message lists all errors.</exception>
    internal static Cohort ReadEligible(StudyProtocol protocol, SiteId site, SiteMap map, string folder, bool isolatesPatients,
        EarlierPatients? earlier = null)
    {
        var problems = new CohortProblems(site);
        MapValidator.Check(protocol, map, problems);
        var joined = new JoinedTables(folder, map, problems, [], isolatesPatients);
        var consenting = new Candidates(joined);
        consenting.Exclude(Exclusion.Withdrawn, map.Without.ToHashSet(ComposedText.Comparer).Contains);
        if (earlier is not null)
            consenting.Exclude(Exclusion.EarlierStudy, earlier.Contains);
        var selected = new SelectedPatients(protocol, map, folder, joined, consenting, problems, [], new() { ReadsValues = false });
        problems.ThrowIfAny();
        return new Cohort(site, [.. selected.Patients], [], [])
        {
            Drawn = [],
            DrawnTests = [],
            Summed = [],
            Doubts = selected.Doubts,
            Excluded = [.. selected.Excluded],
            FirstIds = selected.FirstIds,
        };
    }

    private static Predicate<string> IsOutside(List<CohortPatient> patients)
    {
        var ids = patients.Select(patient => patient.Id).ToHashSet();
        return id => !ids.Contains(id);
    }

    /// <summary>Includes those who withdrew consent, because a withdrawal must move no other patient.</summary>
    private static IEnumerable<string> ListEligible(StudyProtocol protocol, SiteId site, SiteMap map, string folder) =>
        ReadEligible(protocol, site, map with { Without = [] }, folder, isolatesPatients: false).Train.Select(patient => patient.Id);

    /// <summary>Lists a map's withdrawals with all ids under which the tables have these patients. Copied slides link such ids.</summary>
    private static HashSet<string> ListWithOtherIds(StudyProtocol protocol, SiteId site, SiteMap map, string folder)
    {
        if (map.Without.IsEmpty || protocol.Stain is null)
            return map.Without.ToHashSet(ComposedText.Comparer);

        var firstIds = ReadEligible(protocol, site, map with { Without = [] }, folder, protocol.Plan.HasGuarantee(site)).FirstIds;
        var withdrawn = Withdrawals.List(map, firstIds);
        withdrawn.UnionWith([.. firstIds.Keys.Where(id => withdrawn.Contains(firstIds[id]))]);
        return withdrawn;
    }

    private static (ImmutableArray<CohortPatient> Train, ImmutableArray<CohortPatient> Test) Split(
        StudyProtocol protocol, ulong seed, DrawSource draws, SiteMap map, bool external, List<CohortPatient> patients,
        JoinedTables joined, CohortProblems problems, List<string> notes)
    {
        if (external && (protocol.Split is not ColumnSplit || map.Split is null))
            return ([], [.. patients]);
        if (protocol.Split is ColumnSplit)
        {
            var marked = SplitByMarks(map, patients, joined, problems, notes);
            return external ? ([], [.. patients.Intersect(marked.Train.Concat(marked.Test))]) : marked;
        }

        // In a cross-validation, every patient trains and is tested.
        if (protocol.Split is not SeededSplit seeded)
            return ([.. patients], [.. patients]);

        var test = protocol.Plan.Guarantee is null
            ? PatientSplit.Draw(patients, seeded, protocol.Task, draws, seed)
            : PatientSplit.DrawEach(patients, seeded, draws, seed);
        return Divide(patients, test);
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

    /// <summary>Shuffles the outcomes, as a negative control.</summary>
    internal static ImmutableArray<CohortPatient> Permute(ImmutableArray<CohortPatient> train, DrawSource draws, ulong seed)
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
}
