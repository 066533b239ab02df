namespace Lamella.Coordinator;

/// <summary>The update of 0.4.0, which programs can still ask for: a question about new patients, and a draft from its answers.</summary>
internal static class UpdateQuestions
{
    /// <summary>Creates the question. It has the study's whole dictionary, so that the hospitals' maps still fit.</summary>
    /// <exception cref="LamellaException">The study has trained no model, or no hospital is chosen.</exception>
    public static StudyQuestion CreateQuestion(FederationState state, StudyState study, IReadOnlyList<string> sites)
    {
        var protocol = study.Protocol;
        StudyUpdates.RequireFinished(state, study);
        if (sites.Count == 0)
            throw new LamellaException(ErrorCodes.UsageWrong, "No hospital is chosen.", "Choose the hospitals to ask.");

        var asked = sites.Distinct().Select(CoordinatorAdministration.RequireSite).Order();
        return StudyQuestion.Of(protocol) with
        {
            Study = StudyUpdates.ChooseName(state, protocol),
            Title = StudyUpdates.ChooseTitle(protocol),
            Sites = [.. asked.Select(id => protocol.Sites.FirstOrDefault(site => site.Id == id) ?? new SiteSpec(id, SiteRole.External))],
            Dictionary = protocol.Dictionary,
            Task = protocol.Task,
            Clinical = protocol.Inputs.Clinical,
            Updates = Readable.Hash(study.Study),
        };
    }

    /// <summary>Drafts the copy. A hospital that has not answered stays in it, because the protocol depends on no count.</summary>
    /// <exception cref="LamellaException">A choice is invalid.</exception>
    public static AnsweredDraft Draft(StudyProtocol earlier, QuestionState asked, DraftChoices choices)
    {
        RequireSameModels(choices);
        var declined = asked.Question.Sites.Where(site => asked.AnswerOf(site.Id) is { Counts: null }).ToList();
        var copy = earlier with
        {
            Study = choices.Study ?? asked.Question.Study,
            Title = asked.Question.Title,
            Sites = ChooseSites(asked.Question, declined, choices),
            Updates = asked.Question.Updates,
        };
        copy = StudyUpdates.Adapt(copy);
        var text = ProtocolYaml.Write(copy, copy.Seeds);
        var protocol = AnswerDrafter.Read(text);

        var notes = declined.ConvertAll(site => $"{site.Id} has declined, and is left out.");
        notes.AddRange(ListWarnings(protocol, asked));
        notes.AddRange(StudyUpdates.ListWarnings(earlier, protocol));
        return new AnsweredDraft(text, [.. notes]);
    }

    private static void RequireSameModels(DraftChoices choices)
    {
        if (choices is not { Predictors: null or [], AdjustFor: null or [], Head: null or "", Epsilon: null })
            throw new LamellaException(ErrorCodes.UsageWrong, "A retraining keeps the models, variables and protection of its study.",
                "Choose only its name and hospitals, or ask a new question.");
    }

    private static ImmutableArray<SiteSpec> ChooseSites(StudyQuestion question, List<SiteSpec> declined, DraftChoices choices)
    {
        var named = (choices.Without ?? []).Concat(choices.External ?? []);
        AnswerDrafter.RequireKnown(named, question.Sites.Select(site => site.Id.Value), "hospital");
        var sites = question.Sites.Except(declined).ExceptBy(choices.Without ?? [], site => site.Id.Value).ToList();
        if (choices.External is { } external)
            sites = sites.ConvertAll(site => site with { Role = external.Contains(site.Id.Value) ? SiteRole.External : SiteRole.Train });
        return [.. sites];
    }

    private static IEnumerable<string> ListWarnings(StudyProtocol copy, QuestionState asked)
    {
        var silent = copy.Sites.Select(site => site.Id).Where(site => asked.AnswerOf(site) is null).ToList();
        var answers = copy.Sites.Select(site => asked.AnswerOf(site.Id)?.Counts).OfType<QuestionCounts>().ToList();
        var added = answers.Sum(counts => counts.Eligible);
        var margin = Interval.Z95 * Math.Sqrt(answers.Sum(counts => counts.EligibleNoise * counts.EligibleNoise));
        if (silent.Count > 0)
            yield return $"Not answered yet, but in the study: {string.Join(", ", silent)}.";
        else if (added < Tally.MinGroup)
            yield return $"There are about {QuestionWords.Show(added)} new patients, and noise can hide {margin:0} more. The earlier "
                + $"model's test gives no figure below {Tally.MinGroup}, so consider waiting.";
    }
}

/// <summary>Requests the counts of the patients who are new since a study.</summary>
/// <param name="Sites">The hospitals to ask.</param>
internal sealed record UpdateRequest(IReadOnlyList<string> Sites, string Purpose, string By = "");
