namespace Lamella.Protocols;

/// <summary>Fits the analyses of a question to its answers. It merges rare codes, and leaves out only what cannot be computed.</summary>
/// <param name="found">The answers of the hospitals that train.</param>
internal sealed class AskedAnalyses(Feasibility found, AnalysesSpec asked)
{
    private StudyQuestion Question => found.Question;

    /// <summary>Names the variables that a question asks for, and that its draft lacks.</summary>
    public static IEnumerable<string> ListLeftOut(AnalysesSpec asked, AnalysesSpec drafted)
    {
        var terms = (asked.AdjustFor ?? []).Except(drafted.AdjustFor ?? []).ToList();
        if (terms.Count > 0)
            yield return $"Not adjusted for, because most patients lack a value or the ratios are limited to {AnalysesSpec.MaxTerms} "
                + $"terms: {string.Join(", ", terms)}.";

        var kept = (drafted.Subgroups ?? []).Select(group => group.Variable);
        var groups = (asked.Subgroups ?? []).Select(group => group.Variable).Except(kept).ToList();
        if (groups.Count > 0)
            yield return $"No subgroups, because most patients lack a value or there are over {AnalysesSpec.MaxLevels} groups: "
                + $"{string.Join(", ", groups)}.";
    }

    /// <summary>Gets the levels of the variables to adjust for, in their order and as far as the limit of terms allows.</summary>
    public List<CodeLevels> FitTerms(IEnumerable<string> names)
    {
        var wanted = names.Distinct().Where(name => !IsMostlyMissing(name)).ToList();
        var room = AnalysesSpec.MaxTerms;
        var chosen = new List<CodeLevels>();
        foreach (var (place, name) in wanted.Index())
        {
            // Each later variable needs at least one term.
            var later = wanted.Count - place - 1;
            var levels = Merge(name, maxTerms: room - later);
            if (levels.Terms == 0 || levels.Terms > room)
                continue;

            chosen.Add(levels);
            room -= levels.Terms;
        }

        return chosen;
    }

    /// <summary>Puts the question's subgroups, thresholds, risk groups and times in place of the drafted ones.</summary>
    public AnalysesSpec Amend(AnalysesSpec drafted)
    {
        var amended = drafted with
        {
            Thresholds = asked.Thresholds ?? ChooseThresholds(),
            RiskGroups = asked.RiskGroups ?? drafted.RiskGroups,
            Times = asked.Times ?? drafted.Times,
        };
        if (asked.Subgroups is not { } wanted)
            return amended;

        var mergers = (drafted.MergeCodes ?? []).ToList();
        var subgroups = new List<SubgroupSpec>();
        foreach (var group in wanted.Where(group => !IsMostlyMissing(group.Variable)))
        {
            // A variable has the same levels in ratios and subgroups.
            var isTerm = (drafted.AdjustFor ?? []).Contains(group.Variable);
            var levels = isTerm
                ? new CodeLevels(Question.Find(group.Variable), mergers)
                : Merge(group.Variable, maxTerms: AnalysesSpec.MaxLevels - 1);
            if (levels.Variable is { Type: VariableType.Code, Codes.Length: < 2 or > AnalysesSpec.MaxLevels })
                continue;

            subgroups.Add(group);
            if (!isTerm)
                mergers.AddRange(levels.Mergers);
        }

        return amended with
        {
            Subgroups = subgroups.Count > 0 ? [.. subgroups] : null,
            MergeCodes = mergers.Count > 0 ? [.. mergers] : null,
        };
    }

    private ImmutableArray<double>? ChooseThresholds()
    {
        if (Question.Task is not BinaryTask)
            return null;

        // Noise can make a count negative.
        var outcomes = found.Outcomes.Select(count => Math.Max(0, count)).ToList();
        return DraftAnalyses.ChooseThresholds(outcomes[1], outcomes.Sum());
    }

    private bool IsMostlyMissing(string name)
    {
        var predictor = Question.Inputs.IndexOf(name);
        return predictor >= 0 && found.IsMostlyMissing(predictor);
    }

    /// <summary>The question's own mergers come first. The answers count only the codes of predictors.</summary>
    private CodeLevels Merge(string name, int maxTerms)
    {
        var variable = Question.Find(name);
        var stated = new CodeLevels(variable, asked.MergeCodes ?? []);
        var predictor = Question.Inputs.IndexOf(name);
        if (variable.Type != VariableType.Code || !stated.Mergers.IsEmpty || predictor < 0)
            return stated;

        var isSubgroup = (asked.Subgroups ?? []).Any(group => group.Variable == name);
        var limit = isSubgroup ? Math.Min(maxTerms, AnalysesSpec.MaxLevels - 1) : maxTerms;
        var merger = new LevelMerger(variable, codes => found.CountCodes(predictor, codes), codes => found.IsLarge(predictor, codes));
        return merger.Merge(limit);
    }
}
