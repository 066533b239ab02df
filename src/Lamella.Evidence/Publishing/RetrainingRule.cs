namespace Lamella.Evidence;

/// <summary>
/// Withholds the counts of a retraining whose difference from an earlier study would describe a few patients. It compares with the earlier
/// study's true counts, because an earlier release may have published them all.
/// </summary>
internal sealed class RetrainingRule(StudyCounts study, StudyCounts earlier, Withholding ofEarlier)
{
    /// <summary>
    /// Quartiles and survival curves cut the patients at places that differ between studies, and cannot be compared count by count. They
    /// need a smallest cell of new patients for each quarter and outcome.
    /// </summary>
    private const int CellsForNumbers = 8;

    private readonly int smallestCell = Math.Max(study.SmallestCell, earlier.SmallestCell);

    public Withholding Apply(Withholding withholding)
    {
        var result = withholding.AddSizes(ofEarlier.Sizes.Where(site => study.Find(site) is not null), study);
        foreach (var group in study.Groups)
        {
            var before = FindEarlier(group);
            var revealing = ListRevealing(group, before).ToList();
            result = result with { Counts = result.Counts.Union(revealing.Select(key => (group.Group, key))) };

            // The oldest study comes first, and its shares are public. Equal shares stand in where it has none.
            if (before.Patients > 0 && !result.EarlierShares.ContainsKey(group.Group))
                result = result with { EarlierShares = result.EarlierShares.Add(group.Group, before.Shares ?? []) };

            if (study.FiguresShowOutcomes && (result.Hides(group.Group, CountKind.Outcomes) || !CanShowChanges(group, before)))
                result = result.AddFigures(group.Hospitals.Where(AddsKnowledge).Select(hospital => hospital.Site));
        }

        if (study.Groups.IsEmpty || earlier.Groups.IsEmpty)
            return result;

        // The latest study comes last, and so decides.
        return result with { HidesComparison = CountNewOutcomes() is { } added && RevealsOutcomes(added) };
    }

    private static int[] Add(int[] one, int[] other, int sign = 1) => [.. one.Zip(other, (a, b) => a + (sign * b))];

    private static GroupCounts AddUp(ImmutableArray<GroupCounts> groups) =>
        groups.Where(group => group.Outcomes is not null || !group.Exact.IsEmpty).DefaultIfEmpty(groups[0]).Aggregate(Add);

    private static GroupCounts Add(GroupCounts one, GroupCounts other)
    {
        var common = one.Exact.Keys.Where(other.Exact.ContainsKey);
        return one with
        {
            Patients = one.Patients + other.Patients,
            Outcomes = one.Outcomes is null ? null : Add(one.Outcomes, other.Outcomes!),
            Exact = common.ToImmutableDictionary(key => key, key => Add(one.Exact[key], other.Exact[key])),
        };
    }

    /// <summary>Adds the outcomes of some hospitals; null unless their figures determine them.</summary>
    private static int[]? SumKnown(List<HospitalCounts> hospitals, int outcomes)
    {
        if (hospitals.Exists(hospital => hospital.Outcomes.Count(count => count.Value is not null) != outcomes))
            return null;
        return [.. Enumerable.Range(0, outcomes).Select(outcome => hospitals.Sum(hospital => hospital.Outcomes[outcome].Low))];
    }

    private static bool IsUnchanged(HospitalCounts now, HospitalCounts before) => now.Patients == before.Patients
        && now.Outcomes.Zip(before.Outcomes).All(pair => pair.First.Low <= pair.Second.High && pair.Second.Low <= pair.First.High);

    private GroupCounts FindEarlier(GroupCounts group) =>
        earlier.Groups.FirstOrDefault(other => other.Group == group.Group) ?? new GroupCounts(group.Group, 0, []);

    /// <summary>Counts the outcomes of the new patients of all groups; null if the totals do not give them.</summary>
    private int[]? CountNewOutcomes()
    {
        if (AddUp(study.Groups).Outcomes is not { } added)
            return null;
        var haveAllStayed = earlier.Groups.SelectMany(group => group.Hospitals).All(hospital => study.Find(hospital.Site) is not null);
        if (haveAllStayed)
            return AddUp(earlier.Groups).Outcomes is { } all ? Add(added, all, sign: -1) : null;

        // The patients of a hospital that has left must not cancel the new ones.
        foreach (var group in study.Groups.Where(group => group.Outcomes is not null))
        {
            var before = FindEarlier(group);
            var known = IsRegrouped(group, before) ? ListOutcomesByHospital(group, before).FirstOrDefault() : before.Outcomes;
            if (known is null)
                return null;
            added = Add(added, known, sign: -1);
        }

        return added;
    }

    /// <summary>Lists the group's hospitals as the earlier study had them, in whichever group.</summary>
    private List<HospitalCounts> ListPast(GroupCounts group) =>
        [.. group.Hospitals.Where(one => one.IsInTotals).Select(hospital => earlier.Find(hospital.Site)).OfType<HospitalCounts>()];

    private bool IsRegrouped(GroupCounts group, GroupCounts before) =>
        !ListPast(group).ToHashSet().SetEquals(before.Hospitals.Where(hospital => hospital.IsInTotals));

    private IEnumerable<CountKey> ListRevealing(GroupCounts group, GroupCounts before)
    {
        var keys = Compare(group, before).ToList();

        // Where a hospital has changed its role, a reader can add groups up before she subtracts.
        if (IsRegrouped(group, before))
            keys.AddRange([.. Compare(group, AddUp(earlier.Groups)), .. Compare(AddUp(study.Groups), AddUp(earlier.Groups))]);
        foreach (var outcomes in ListOutcomesByHospital(group, before))
            keys.AddRange(Compare(group, before with { Outcomes = outcomes }).Where(key => key.Kind == CountKind.Outcomes));

        // These kinds are withheld as a whole, whichever of their counts has changed.
        return keys.Select(key => key.Kind is CountKind.Flow or CountKind.FitSizes or CountKind.SurvivalCurves ? new(key.Kind) : key);
    }

    /// <summary>Lists the earlier outcomes of the group's present hospitals, as far as the hospitals' own figures give them.</summary>
    private IEnumerable<int[]> ListOutcomesByHospital(GroupCounts group, GroupCounts before)
    {
        var past = ListPast(group);
        if (group.Outcomes is not { Length: var outcomes } || past.Count == 0)
            yield break;
        if (group.Group != PatientGroup.TestSet && SumKnown(past, outcomes) is { } sum)
            yield return sum;

        var members = before.Hospitals.Where(hospital => hospital.IsInTotals).ToList();
        var arrived = SumKnown([.. past.Except(members)], outcomes);
        var left = SumKnown([.. members.Except(past)], outcomes);
        if (before.Outcomes is not null && arrived is not null && left is not null)
            yield return Add(Add(before.Outcomes, arrived), left, sign: -1);
    }

    private IEnumerable<CountKey> Compare(GroupCounts now, GroupCounts before)
    {
        var areExact = !now.Exact.IsEmpty && !before.Exact.IsEmpty;
        if (now.Outcomes is not null && before.Outcomes is not null)
        {
            // For the same number of patients, noise alone makes a small difference.
            var change = Add(now.Outcomes, before.Outcomes, sign: -1);
            if (RevealsOutcomes(change) && (areExact || change.Sum() != 0))
                yield return new CountKey(CountKind.Outcomes);
        }

        if (areExact && ShownCount.IsSmall(Math.Abs(now.Patients - before.Patients), CellsForNumbers * smallestCell))
        {
            yield return new CountKey(CountKind.Numbers);
            yield return new CountKey(CountKind.SurvivalCurves);
        }

        foreach (var key in now.Exact.Keys.Where(before.Exact.ContainsKey))
        {
            if (Reveals(key.Kind, now.Exact[key], before.Exact[key]))
                yield return key;
        }
    }

    private bool Reveals(CountKind kind, int[] now, int[] before)
    {
        // With other codes or cuts, the counts cannot be paired, and so not be cleared.
        if (now.Length != before.Length)
            return true;
        var change = Add(now, before, sign: -1);
        var isOfOutcomes = kind == CountKind.SubgroupEvents;

        // A count that has outgrown its cover frees the count that hid it. If that one is unchanged, it gives the earlier one away.
        var fewest = isOfOutcomes ? 0 : 1;
        var hasOutgrown = before.Zip(change).Any(one => one.First >= fewest && one.First < smallestCell && one.Second != 0);
        if (hasOutgrown && before.Zip(change).Any(one => one.First >= smallestCell && one.Second == 0))
            return true;
        if (isOfOutcomes)
            return change.Chunk(2).Any(RevealsOutcomes);
        return change.Any(count => ShownCount.IsSmall(Math.Abs(count), smallestCell));
    }

    /// <summary>A change of 0 in one outcome says that all further patients have another.</summary>
    private bool RevealsOutcomes(int[] change) => change.Any(count => count != 0) && change.Any(count => Math.Abs(count) < smallestCell);

    /// <summary>Only the figure of a hospital that had one for the same patients tells a reader nothing new.</summary>
    private bool AddsKnowledge(HospitalCounts hospital)
    {
        if (!hospital.HasFigure)
            return false;
        return earlier.Find(hospital.Site) is not { } before || !WasShown(before) || !IsUnchanged(hospital, before);
    }

    private bool WasShown(HospitalCounts before) => before.HasFigure && !ofEarlier.Figures.Contains(before.Site);

    /// <summary>Gets whether the same hospitals are shown as earlier, and none of them, nor the rest, has changed by a few.</summary>
    private bool CanShowChanges(GroupCounts group, GroupCounts before)
    {
        var alone = new HospitalRule(study).Apply(Withholding.None.AddSizes(ofEarlier.Sizes, study));
        var shown = group.Hospitals.Where(hospital => hospital.HasFigure && !alone.Figures.Contains(hospital.Site)).ToList();
        if (IsRegrouped(group, before) || ListPast(group).Exists(past => WasShown(past) != shown.Exists(now => now.Site == past.Site)))
            return false;

        var rest = group.Outcomes is null ? [] : Add(group.Outcomes, before.Outcomes ?? new int[group.Outcomes.Length], sign: -1);
        foreach (var hospital in shown)
        {
            var past = earlier.Find(hospital.Site);
            if (past is not null && IsUnchanged(hospital, past))
                continue;
            var outcomesNow = SumKnown([hospital], hospital.Outcomes.Length);
            var outcomesBefore = SumKnown(past is null ? [] : [past], hospital.Outcomes.Length);
            if (outcomesNow is null || outcomesBefore is null)
                return false;

            var change = Add(outcomesNow, outcomesBefore, sign: -1);
            if (RevealsOutcomes(change))
                return false;
            if (hospital.IsInTotals)
                rest = Add(rest, change, sign: -1);
        }

        return !RevealsOutcomes(rest);
    }
}
