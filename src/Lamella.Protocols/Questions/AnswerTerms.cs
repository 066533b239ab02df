namespace Lamella.Protocols;

/// <summary>Chooses the variables to adjust for from noisy counts: those that few patients lack, and whose codes are all common.</summary>
internal static class AnswerTerms
{
    /// <param name="found">The answers of the hospitals that train.</param>
    /// <param name="hasScore">Whether the score of the slides is a further term.</param>
    public static List<Variable> Choose(Feasibility found, bool hasScore)
    {
        var events = found.Question.Task is SurvivalTask ? found.Outcomes[1] : found.Outcomes.Min();
        var room = Math.Min(AnalysesSpec.MaxTerms, (int)(events / StratifiedFit.EventsPerTerm) - (hasScore ? 1 : 0));
        var mayLack = (1 - DraftAnalyses.MinComplete) * found.Eligible;
        List<Variable> chosen = [];
        foreach (var (i, variable) in found.Question.Predictors.Index().OrderBy(v => DraftAnalyses.RankTerm(v.Item.Name)))
        {
            var ((missing, margin), terms) = (found.CountValue(i, 0), ClinicalTerms.List(variable).Count());
            var lacking = missing > margin ? missing : 0;
            var hasRareCode = Enumerable.Range(1, variable.Codes.Length)
                .Any(cell => found.CountValue(i, cell).Patients - margin < Tally.MinGroup);
            if (terms > room || lacking > mayLack || hasRareCode)
                continue;
            chosen.Add(variable);
            (room, mayLack) = (room - terms, mayLack - lacking);
        }

        return chosen;
    }
}
