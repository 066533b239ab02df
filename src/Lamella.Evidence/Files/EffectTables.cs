namespace Lamella.Evidence;

/// <summary>Writes the ratios, subgroups and survival of a report as CSV tables. A withheld figure is an empty cell.</summary>
internal static class EffectTables
{
    public const string EffectsName = "effects.csv", SubgroupsName = "subgroups.csv", SurvivalName = "survival.csv",
        LogRankName = "log-rank.csv";

    private static readonly string[] RatioHeads = ["patients", "events", "ratio", "low", "high", "logRatio", "standardError", "p"];

    public static void Write(string folder, ReportModel model)
    {
        var parts = TalliedEffects.List(model);
        Write(EffectsName, ["analysis", "term", "unit", .. RatioHeads], part =>
            from analysis in new (string Name, ImmutableArray<Effect> Terms)[] { ("alone", part.Alone), ("adjusted", part.Adjusted),
                ("risk-groups", part.RiskGroups) }
            from term in analysis.Terms
            select (object?[])[analysis.Name, term.Name, term.Unit, .. Cells(term)]);
        Write(SubgroupsName, ["variable", "group", .. RatioHeads, "metric", "value", "valueLow", "valueHigh"], part =>
            from one in part.Subgroups
            let figure = one.GetFigure()
            select (object?[])[one.Variable.Name, one.Label, .. Cells(one.Score), model.Comparisons.Metric, figure?.Mean, figure?.Low,
                figure?.High]);
        Write(SurvivalName, ["group", "time", "atRisk", "survival", "low", "high"], part =>
            from curve in part.Curves
            from point in curve.Points
            select (object?[])[curve.Name, point.Time, Math.Round(Math.Max(0, point.AtRisk)), point.Survival, point.Low, point.High]);
        Write(LogRankName, ["chiSquared", "degreesOfFreedom", "p", "varianceFactor"], part =>
            part.LogRank is var (value, freedom, p) ? [[value, freedom, p, part.Overlap]] : []);

        void Write(string name, string[] heads, Func<TalliedEffects, IEnumerable<object?[]>> list)
        {
            var rows = parts.SelectMany(part => list(part).Select(row => (object?[])[part.IsExternal ? "external" : "training", .. row]))
                .ToList();
            if (rows.Count > 0)
                StudyTables.Write(Path.Combine(folder, name), ["hospitals", .. heads], rows);
        }
    }

    private static object?[] Cells(Effect effect) => effect.GetRatio() is var ratio
        ? [effect.Size?.Patients, effect.Size?.Events, ratio?.Value, ratio?.Interval.Low, ratio?.Interval.High, effect.Log?.Value,
        effect.Log?.Error, effect.P] : [];
}
