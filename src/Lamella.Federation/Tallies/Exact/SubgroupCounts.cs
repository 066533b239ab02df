namespace Lamella.Federation;

/// <summary>
/// Counts the patients of each subgroup, and their events where no subtraction can set a few patients apart.
/// <para>Subgroups cut across the cells of the outcome table. Two patients are twins for a variable if they share such a cell and all other
/// subgroups, and differ in this one. A combination of exact totals that weighs their two levels differently cannot cancel both twins.
/// So if the levels are connected by at least a smallest cell of twins, every combination covers that many patients.</para>
/// </summary>
internal sealed class SubgroupCounts(ImmutableArray<Subgroup> subgroups, IOutcomeCells cells, int smallestCell)
{
    private readonly List<List<Subgroup>> variables = [.. subgroups.GroupBy(group => group.Variable.Name).Select(own => own.ToList())];

    public IEnumerable<Tally> Declare()
    {
        foreach (var variable in variables)
        {
            // The last level is that of the patients who lack the variable.
            var levels = variable.Count + 1;
            yield return Tally.OfExactCounts(NameOf(variable, "sizes"), round: 0, levels, "1 at each subgroup",
                (patients, _) => Tally.Count(AssignLevels(variable, patients), levels));
            yield return Tally.OfExactOutcomes(NameOf(variable, "twins"), cells.EventsRound + 1, levels * levels,
                "1 with a like patient of another subgroup", (patients, earlier) => CountTwins(variable, patients, earlier));
            yield return Tally.OfExactOutcomes(NameOf(variable, "events"), cells.EventsRound + 2, levels,
                "the outcome, at each subgroup with enough such pairs", (patients, earlier) => CountEvents(variable, patients, earlier));
        }
    }

    /// <summary>Reads the patients of each level of a variable, then those who lack it; and their events, if they were counted.</summary>
    public (int[] Patients, int[]? Events) Read(TallyTotals totals, string name)
    {
        var variable = variables.First(levels => levels[0].Variable.Name == name);
        var hasEvents = ExactTallies.IsOfPrimary(totals) && AreConnected(variable, totals);
        return (ReadCounts("sizes"), hasEvents ? ReadCounts("events") : null);

        int[] ReadCounts(string part) => [.. totals[NameOf(variable, part)].Select(count => (int)count)];
    }

    private static string NameOf(List<Subgroup> variable, string part) => $"subgroup:{variable[0].Variable.Name}:{part}";

    private static int[] AssignLevels(List<Subgroup> variable, TalliedPatients patients) =>
        [.. Enumerable.Range(0, patients.Scored.Count).Select(row => variable.TakeWhile(level => !level.Contains(patients, row)).Count())];

    /// <summary>Counts the disjoint pairs for each two levels. A cell with only one outcome hides nobody, and has none.</summary>
    private double[] CountTwins(List<Subgroup> variable, TalliedPatients patients, TallyTotals earlier)
    {
        var levels = variable.Count + 1;
        var own = AssignLevels(variable, patients);
        var others = variables.Where(other => other != variable).Select(other => AssignLevels(other, patients)).ToList();
        var mixed = cells.AssignMixedCells(patients, earlier);
        var rows = Enumerable.Range(0, own.Length).Where(row => mixed[row] is not null);

        var twins = new double[levels * levels];
        foreach (var alike in rows.GroupBy(row => (mixed[row], string.Join(',', others.Select(other => other[row])))))
        {
            var counts = Tally.Count(alike.Select(row => own[row]), levels);
            for (var first = 0; first < levels; first++)
            {
                for (var second = 0; second < first; second++)
                    twins[(first * levels) + second] += Math.Min(counts[first], counts[second]);
            }
        }

        return twins;
    }

    private bool AreConnected(List<Subgroup> variable, TallyTotals totals)
    {
        var sizes = totals[NameOf(variable, "sizes")];
        var twins = totals[NameOf(variable, "twins")];
        var used = Enumerable.Range(0, sizes.Length).Where(level => sizes[level] > 0).ToList();
        var reached = used.Take(1).ToList();
        for (var next = 0; next < reached.Count; next++)
            reached.AddRange([.. used.Except(reached).Where(level => HaveTwins(level, reached[next]))]);
        return reached.Count == used.Count;

        bool HaveTwins(int one, int other) => twins[(Math.Max(one, other) * sizes.Length) + Math.Min(one, other)] >= smallestCell;
    }

    private double[] CountEvents(List<Subgroup> variable, TalliedPatients patients, TallyTotals earlier)
    {
        var counted = AreConnected(variable, earlier) ? AssignLevels(variable, patients) : [];
        return Tally.Count(counted.Where((_, row) => patients.HasEvent(row, output: 0)), variable.Count + 1);
    }
}
