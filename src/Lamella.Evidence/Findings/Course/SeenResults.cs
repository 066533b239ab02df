namespace Lamella.Evidence;

/// <summary>The results on the same outcome that existed when a study got its present protocol.</summary>
/// <param name="Changed">The parts in which the study differs from any of them.</param>
internal sealed record SeenResults(int Count, ImmutableArray<StudyPart> Changed)
{
    /// <param name="finished">The protocols of all results that the project or the federation had by then.</param>
    public static SeenResults Find(StudyProtocol study, IEnumerable<StudyProtocol> finished)
    {
        var earlier = finished.Where(other => other.IsEvaluation == study.IsEvaluation)
            .Where(other => other.Task.OutcomeVariables.Intersect(study.Task.OutcomeVariables).Any())
            .ToList();
        var keys = ProtocolDifferences.List([study, .. earlier]).Select(difference => difference.Key);

        // A variable that no model reads has come with a subgroup, an adjustment or a criterion, whose own key differs too.
        var all = earlier.Append(study).ToList();
        var read = all.SelectMany(own => own.Inputs.Clinical.Concat(own.Task.OutcomeVariables));
        var unread = all.SelectMany(own => own.Dictionary).Select(variable => variable.Name).Except(read);
        var parts = keys.Except(unread.Select(name => $"dictionary.{name}")).Select(FindPart).OfType<StudyPart>();
        return new SeenResults(earlier.Count, [.. parts.Distinct().Order()]);
    }

    /// <returns>Null for a key that changes no figure.</returns>
    private static StudyPart? FindPart(string key) => key.Split('.') switch
    {
        ["study" or "title" or "question" or "caution" or "updates"] or ["sites", _, "name"] => null,
        ["primary"] => StudyPart.PrimaryModel,
        ["analyses", "subgroups", ..] => StudyPart.Subgroups,
        ["analyses", "thresholds" or "riskGroups" or "riskCuts" or "times"] => StudyPart.Thresholds,
        ["analyses", "adjustFor" or "mergeCodes", ..] => StudyPart.Adjustment,
        ["reporting", "verdict", ..] => StudyPart.Margin,
        ["task", ..] => StudyPart.Outcome,
        ["include" or "sites" or "stain" or "requireSlides", ..] => StudyPart.Patients,
        ["inputs" or "dictionary", ..] => StudyPart.Predictors,
        ["model" or "models" or "training" or "strategies" or "start", ..] => StudyPart.Models,
        ["split" or "seeds", ..] => StudyPart.Split,
        _ => StudyPart.Settings,
    };
}

/// <summary>A part of a protocol. Those up to <see cref="Margin"/> only choose among results.</summary>
internal enum StudyPart
{
    PrimaryModel,
    Subgroups,
    Thresholds,
    Adjustment,
    Margin,
    Outcome,
    Patients,
    Predictors,
    Models,
    Split,
    Settings,
}
