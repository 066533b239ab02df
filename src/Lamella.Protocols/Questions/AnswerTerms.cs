namespace Lamella.Protocols;

/// <summary>Chooses the variables to adjust for from noisy counts: those that few patients lack, and whose levels are all common.</summary>
internal static class AnswerTerms
{
    /// <param name="found">The answers of the hospitals that train.</param>
    /// <param name="predictors">The variables that the researcher has chosen.</param>
    /// <param name="hasScore">Whether the score of the slides is a further term.</param>
    public static List<CodeLevels> Choose(Feasibility found, IReadOnlyList<string> predictors, bool hasScore)
    {
        var events = found.Question.Task is SurvivalTask ? found.Outcomes[1] : found.Outcomes.Min();
        var room = Math.Min(AnalysesSpec.MaxTerms, (int)(events / StratifiedFit.EventsPerTerm) - (hasScore ? 1 : 0));
        var incomplete = 0L;
        var ranked = found.Question.Predictors.Index().Where(v => predictors.Contains(v.Item.Name))
            .OrderBy(v => DraftAnalyses.RankTerm(v.Item.Name)).ToList();
        List<CodeLevels> chosen = [];
        foreach (var (place, (predictor, variable)) in ranked.Index())
        {
            var (missing, margin) = found.CountValue(predictor, 0);
            var lacking = missing > margin ? missing : 0;
            if (lacking > 0 && incomplete + lacking > (1 - DraftAnalyses.GetMinComplete(variable)) * found.Eligible)
                continue;

            double Count(List<int> codes) => found.CountCodes(predictor, codes);
            bool IsLarge(List<int> codes) => found.IsLarge(predictor, codes);
            var share = DraftAnalyses.ShareTerms(room, ranked.Skip(place + 1).Select(later => later.Item));
            var levels = DraftAnalyses.IsEstablished(variable)
                ? new LevelMerger(variable, Count, IsLarge).Merge(share)
                : new CodeLevels(variable, []);
            var codesByLevel = Enumerable.Range(0, variable.Codes.Length).GroupBy(code => levels.Convert(code));
            if (levels.Terms == 0 || levels.Terms > room || !codesByLevel.All(codes => IsLarge([.. codes])))
                continue;

            chosen.Add(levels);
            room -= levels.Terms;
            incomplete += lacking;
        }

        return chosen;
    }
}
