using System.Text.Json.Nodes;

namespace Lamella.Bench;

/// <summary>Totals are exact where all hospitals consent, and only there. Each count that follows from them is true.</summary>
internal sealed class ExactRule : IShapeRule
{
    /// <summary>Measures the figures of each model once, and the curves of the primary one.</summary>
    public static IEnumerable<ExactError> Measure(StudyTrail trail)
    {
        foreach (var study in trail.Shape.Has(Trait.Number) ? [] : trail.ReadAllResults())
        {
            var models = study.ListModels().DistinctBy(model => model.Tested.Sum(row => row.Scores[0]));
            foreach (var group in models.SelectMany(ListGroups).Where(group => group.HasExactOutcomes))
            {
                var figure = group.Results.ReadFindings()!.ListFigures().FirstOrDefault(stated => stated.Scope == group.Scope);
                foreach (var error in group.Compared.Measure(figure?.Value, isPrimary: group.Results == study))
                    yield return error;
            }
        }
    }

    public IEnumerable<string> Judge(StudyTrail trail)
    {
        var known = trail.Patients.ToDictionary(patient => patient.Id);
        foreach (var group in trail.ReadAllResults().SelectMany(study => study.ListModels()).SelectMany(ListGroups))
        {
            if (!group.IsExact)
                yield return $"The totals ({group.Scope}) are not exact.";

            var members = group.Rows.ConvertAll(row => known[row.Id]);
            var wrong = group.Compared.FindFalseCounts().Concat(JudgeTable(group, members)).Concat(JudgeSubgroups(group, known));
            foreach (var message in wrong.Concat(JudgeFlow(group, trail)))
                yield return $"{group.Scope}: {message}";
        }
    }

    private static IEnumerable<StatedGroup> ListGroups(ResultFolder results)
    {
        foreach (var (scope, group, effects) in results.ReadFindings()?.ListCountedGroups() ?? [])
            yield return new StatedGroup(results, scope, group, effects);
    }

    private static IEnumerable<string> JudgeTable(StatedGroup group, List<KnownPatient> members)
    {
        var rows = group.Group["countedCharacteristics"]!.AsArray();
        var labels = rows.Select(row => $"{row!["summary"]!["label"]}").ToHashSet();
        foreach (var row in rows.Where(row => row!["patients"] is not null))
        {
            var label = $"{row!["summary"]!["label"]}";
            var parts = label.Replace(", missing", ": ").Split(": ");
            if (parts[0] == "outcome" || !members[0].Cells.ContainsKey(parts[0]))
                continue;

            // A draft merges the rare codes, which have no row of their own.
            bool IsMerged(string cell) => parts[1] == "other" && cell.Length > 0 && !labels.Contains($"{parts[0]}: {cell}");
            var count = members.Select(patient => patient.Cells[parts[0]]).Count(cell => cell == parts[1] || IsMerged(cell));
            if (count < (int)row["patients"]!["low"]! || count > (int)row["patients"]!["high"]!)
                yield return $"'{label}' is given as {row["patients"]!.ToJsonString()}, but is {count}.";
        }
    }

    /// <summary>Judges the subgroups by code.</summary>
    private static IEnumerable<string> JudgeSubgroups(StatedGroup group, Dictionary<string, KnownPatient> known)
    {
        foreach (var level in group.Effects["subgroups"]!.AsArray())
        {
            var codes = $"{level!["label"]}".Split('/');
            var rows = group.Rows.FindAll(row => codes.Contains(known[row.Id].Cells.GetValueOrDefault($"{level["variable"]}")));
            if (rows.Count == 0 || level["score"]!["size"] is not { } size)
                continue;

            var events = rows.Count(row => row.Outcome == 1);
            if ((int)size["patients"]! != rows.Count || ((int?)size["events"] ?? events) != events)
                yield return $"The subgroup {level["label"]} is given as {size.ToJsonString()}, but has {events} of {rows.Count}.";
        }
    }

    /// <summary>Judges the exclusions where none is hidden, and the group has whole hospitals.</summary>
    private static IEnumerable<string> JudgeFlow(StatedGroup group, StudyTrail trail)
    {
        var stated = group.Group["flow"]!["excluded"]!.AsArray().Select(reason => (double?)reason!["patients"]).ToList();
        var hospitals = group.Rows.Select(row => row.Hospital).ToHashSet();
        var found = trail.Patients.Where(patient => hospitals.Contains(patient.Hospital)).ToList();
        var excluded = found.Count(patient => !patient.IsEligible) + found.Count(patient => patient.HasCopy);
        if (!group.Results.HasTestSet && !stated.Contains(null) && stated.Sum() != excluded)
            yield return $"The flow excludes {stated.Sum()} patients, but {excluded} are not eligible.";
    }

    private sealed record StatedGroup(ResultFolder Results, string Scope, JsonNode Group, JsonNode Effects)
    {
        public List<TestedPatient> Rows { get; } = Results.SelectGroup(Scope);

        public bool IsExact => Group["isExact"] is not null;

        /// <summary>Gets whether its figures have no noise either. That of held-out patients has a benchmark of its own.</summary>
        public bool HasExactOutcomes => IsExact && Group["totals"]!["hidesOutcomes"] is null;

        public ExactGroup Compared => new(Group, Effects, Rows);
    }
}
