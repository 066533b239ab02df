namespace Lamella.Pathology;

/// <summary>Splits patients into training and test sets; no patient is in both.</summary>
internal static class PatientSplit
{
    /// <summary>Draws the patients who validate under every seed, stratified like a test set, and at most half.</summary>
    public static ImmutableHashSet<string> DrawValidation(StudyProtocol protocol, SiteId site, DrawSource draws,
        IReadOnlyList<CohortPatient> patients, IReadOnlyList<CohortPatient> train)
    {
        var candidates = protocol.Split is ColumnSplit ? train : patients;
        var count = Math.Min(protocol.Split.CountValidation(patients.Count, protocol.Reporting.MinimumCell), candidates.Count / 2);
        return count == 0 || train.Count == 0 ? []
            : [.. Draw(candidates, new((double)count / candidates.Count), protocol.Task, draws.Named($"{Purposes.Validation}:{site}"), 0)];
    }

    /// <summary>Draws a test set from the patients who do not validate.</summary>
    public static HashSet<string> DrawBeside(ImmutableHashSet<string> validation, IReadOnlyList<CohortPatient> patients, SeededSplit split,
        TaskSpec task, DrawSource draws, ulong seed)
    {
        var others = patients.Where(p => !validation.Contains(p.Id)).ToList();
        var shareOfOthers = split.TestShare * ((double)patients.Count / others.Count);
        return Draw(others, split with { TestShare = shareOfOthers }, task, draws, seed);
    }

    /// <summary>Draws a test set, stratified by class or event.</summary>
    public static HashSet<string> Draw(IReadOnlyList<CohortPatient> patients, SeededSplit split, TaskSpec task,
        DrawSource draws, ulong seed)
    {
        var test = new HashSet<string>();
        var (seen, taken) = (0, 0);
        foreach (var stratum in Strata(patients, task, draws, split.Seed ?? seed))
        {
            seen += stratum.Length;
            var upTo = (int)Math.Round(seen * split.TestShare, MidpointRounding.AwayFromZero);
            test.UnionWith(stratum.Take(upTo - taken));
            taken = upTo;
        }

        return test;
    }

    /// <summary>Gets the fold of each patient.</summary>
    /// <param name="first">The first patient's fold. If it is drawn, the patients of many tiny hospitals fill all folds alike.</param>
    public static Dictionary<string, int> Deal(IReadOnlyList<CohortPatient> patients, int folds, TaskSpec task, DrawSource draws,
        ulong seed, int first = 0) =>
        Strata(patients, task, draws, seed).SelectMany(s => s).Index().ToDictionary(p => p.Item, p => (first + p.Index) % folds);

    /// <summary>Draws a test set by one lot for each patient: differential privacy needs that no patient moves another.</summary>
    public static HashSet<string> DrawEach(IReadOnlyList<CohortPatient> patients, SeededSplit split, DrawSource draws, ulong seed) =>
        [.. patients.Select(p => p.Id).Where(id =>
            draws.Open(split.Seed ?? seed, $"{Purposes.Split}:{id}").NextDouble() < split.TestShare)];

    /// <summary>Splits patients by the site's split column; notes the number of those in neither set.</summary>
    public static (HashSet<string> Train, HashSet<string> Test) ByColumn(IEnumerable<CohortPatient> patients, SplitColumn split,
        JoinedTables joined, CohortProblems problems, List<string> notes)
    {
        var (train, test) = (new HashSet<string>(), new HashSet<string>());
        if (joined.Require(split.Column, "the map's split") is not { } table)
            return (train, test);
        var (both, outside) = (new List<int>(), new Dictionary<string, int>());
        foreach (var patient in patients)
        {
            var cells = joined.RowsOf(table, patient.Id).ConvertAll(row => (Cell: table.Cell(row, split.Column), row.Line));
            var (inTrain, inTest) = (cells.Exists(c => IsIn(split.Train, c.Cell)), cells.Exists(c => IsIn(split.Test, c.Cell)));
            if (inTrain && inTest)
                both.Add(cells[^1].Line);
            else if (inTrain || inTest)
                (inTrain ? train : test).Add(patient.Id);
            else
                outside[cells.Count > 0 ? cells[0].Cell : ""] = outside.GetValueOrDefault(cells.Count > 0 ? cells[0].Cell : "") + 1;
        }

        if (both.Count > 0)
            problems.Add(ErrorCodes.PatientInTwoSplits,
                $"Column '{split.Column}' assigns {Readable.Counted(both.Count, "patient")} to both the training and "
                + $"the test set; first in lines {string.Join(", ", both.Take(5))} of {table.Map.File}.", "Correct the column, so that "
                + "each patient is in one set.");
        if (outside.Count > 0)
            notes.Add(Readable.Counted(outside.Values.Sum(), $"patient is in neither set by column '{split.Column}' and is excluded ",
                    $"patients are in neither set by column '{split.Column}' and are excluded ")
                + $"({string.Join(", ", outside.OrderBy(o => o.Key, StringComparer.Ordinal).Take(5).Select(o => $"'{o.Key}': {o.Value}"))}"
                + ").");
        return (train, test);

        static bool IsIn(ImmutableArray<string> set, string cell) =>
            set.Any(value => CodeNormaliser.KeyOf(value) == CodeNormaliser.KeyOf(cell));
    }

    /// <summary>Groups ids by stratum and shuffles each group; regression has one stratum.</summary>
    private static IEnumerable<string[]> Strata(IReadOnlyList<CohortPatient> patients, TaskSpec task, DrawSource draws, ulong seed)
    {
        foreach (var stratum in patients.GroupBy(p => task is RegressionTask ? 0 : p.OutcomeValue).OrderBy(g => g.Key))
        {
            var ids = stratum.Select(p => p.Id).ToArray();
            draws.Open(seed, Purposes.Split, (ulong)stratum.Key).Shuffle(ids.AsSpan());
            yield return ids;
        }
    }
}
