namespace Lamella.Protocols;

/// <summary>Chooses the variables to adjust for from noisy counts: those that few patients lack, and whose codes are all common.</summary>
internal static class AnswerTerms
{
    /// <inheritdoc cref="TermChooser"/>
    public static List<Variable> Choose(Feasibility found, double tested, bool isMasked, bool hasScore)
    {
        var events = isMasked ? found.Outcomes.Min() : found.Usable.Select(h => h.Counts.Outcomes.Min()).OrderDescending().ElementAt(1);
        var room = Math.Min(AnalysesSpec.MaxTerms, (int)(tested * events / StratifiedFit.EventsPerTerm) - (hasScore ? 1 : 0));
        var mayLack = (1 - DraftAnalyses.MinComplete) * found.Eligible;
        List<Variable> chosen = [];
        foreach (var (i, variable) in found.Question.Predictors.Index().OrderByDescending(v => DraftAnalyses.IsAge(v.Item.Name)))
        {
            var ((missing, margin), terms) = (found.CountValue(i, 0), ClinicalTerms.List(variable).Count());
            var lacking = missing > margin ? missing : 0;
            var hasRareCode = Enumerable.Range(1, variable.Codes.Length)
                .Any(cell => tested * (found.CountValue(i, cell).Patients - margin) < Tally.MinGroup);
            if (terms > room || lacking > mayLack || hasRareCode)
                continue;
            chosen.Add(variable);
            (room, mayLack) = (room - terms, mayLack - lacking);
        }

        return chosen;
    }
}
