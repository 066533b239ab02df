namespace Lamella.Evidence;

/// <summary>Writes the ratios, subgroups and survival of a report as CSV tables. A withheld figure is an empty cell.</summary>
internal static class EffectTables
{
    public const string EffectsName = "effects.csv", SubgroupsName = "subgroups.csv", SurvivalName = "survival.csv";
    public const string LogRankName = "log-rank.csv";

    private static readonly string[] RatioHeads = ["patients", "events", "ratio", "low", "high", "logRatio", "standardError", "p"];

    public static void Write(string folder, ReportFindings findings)
    {
        void WriteTable(string name, string[] heads, Func<EffectFindings, IEnumerable<object?[]>> listRows)
        {
            var rows = new List<object?[]>();
            foreach (var effects in findings.Effects)
            {
                foreach (var row in listRows(effects))
                    rows.Add([GroupWords.Of(effects.Group).Key, .. row]);
            }

            if (rows.Count > 0)
                StudyTables.Write(Path.Combine(folder, name), ["hospitals", .. heads], rows);
        }

        WriteTable(EffectsName, ["analysis", "term", "unit", .. RatioHeads, "adjustedFor"], ListRatios);
        WriteTable(SubgroupsName, ["variable", "group", .. RatioHeads, "metric", "value", "valueLow", "valueHigh"],
            effects => ListSubgroups(effects, findings.Metric));
        WriteTable(SurvivalName, ["group", "time", "atRisk", "survival", "low", "high"], ListSurvival);
        WriteTable(LogRankName, ["chiSquared", "degreesOfFreedom", "p", "varianceFactor"], ListLogRank);
    }

    private static IEnumerable<object?[]> ListRatios(EffectFindings effects)
    {
        var analyses = new[] { ("alone", effects.Alone), ("adjusted", effects.Adjusted), ("risk-groups", effects.RiskGroups) };
        foreach (var (analysis, terms) in analyses)
        {
            foreach (var term in terms)
            {
                // Every regression is stratified by hospital.
                var others = analysis == "adjusted" ? terms.Select(other => other.Name).Except([term.Name]) : [];
                if (analysis == "adjusted" && effects.IsSlideScoreFullyAdjusted && term == terms[0])
                    others = ["all clinical predictors"];
                yield return [analysis, term.Name, term.Unit, .. GetCells(term), string.Join("; ", others.Prepend("hospital"))];
            }
        }
    }

    private static IEnumerable<object?[]> ListSubgroups(EffectFindings effects, string metric)
    {
        foreach (var (variable, label, score, figure) in effects.Subgroups)
            yield return [variable, label, .. GetCells(score), metric, figure?.Mean, figure?.Low, figure?.High];
    }

    private static IEnumerable<object?[]> ListSurvival(EffectFindings effects)
    {
        foreach (var curve in effects.Curves)
        {
            foreach (var point in curve.Points)
                yield return [curve.Name, point.Time, Math.Round(Math.Max(0, point.AtRisk)), point.Survival, point.Low, point.High];
        }
    }

    private static IEnumerable<object?[]> ListLogRank(EffectFindings effects)
    {
        if (effects.LogRank is { } test)
            yield return [test.ChiSquared, test.DegreesOfFreedom, test.P, effects.VarianceFactor];
    }

    private static object?[] GetCells(Effect term) =>
        [term.Size?.Patients, term.Size?.Events, term.Ratio, term.Low, term.High, term.LogRatio, term.StandardError, term.P];
}
