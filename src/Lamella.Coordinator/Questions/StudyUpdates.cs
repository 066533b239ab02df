namespace Lamella.Coordinator;

/// <summary>Copies a finished study: first as a question about new patients, and then as the protocol that trains again (ADR 56).</summary>
internal static class StudyUpdates
{
    private const string TitlePrefix = "Update: ", NameSuffix = "-update";

    /// <summary>Creates the question. It has the study's whole dictionary, so that the hospitals' maps still fit.</summary>
    /// <exception cref="LamellaException">The study has trained no model, or no hospital is chosen.</exception>
    public static StudyQuestion CreateQuestion(FederationState state, StudyState study, IReadOnlyList<string> sites)
    {
        var protocol = study.Protocol;
        if (protocol.IsEvaluation || state.StatusOf(study) is not (StudyStatus.Completed or StudyStatus.CompletedDegraded))
            throw new LamellaException(ErrorCodes.RequestRefused, $"Study {protocol.Study} has trained no finished model.",
                "Update a study whose training has completed.");
        if (sites.Count == 0)
            throw new LamellaException(ErrorCodes.UsageWrong, "No hospital is chosen.", "Choose the hospitals to ask.");

        // The updates of an update are numbered, so that names and titles do not grow.
        var stem = protocol.Updates is null ? protocol.Study : protocol.Study.Split(NameSuffix)[0];
        var used = state.Studies.Values.Select(other => other.Protocol.Study)
            .Concat(state.Questions.Values.Select(asked => asked.Question.Study));
        var asked = sites.Distinct().Select(CoordinatorAdministration.RequireSite).Order();
        return StudyQuestion.Of(protocol) with
        {
            Study = FreeName.Choose(stem, NameSuffix, used),
            Title = protocol.Updates is null ? TitlePrefix + protocol.Title : protocol.Title,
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
            Inputs = AddNoiseToSums(earlier.Inputs),
        };
        copy = AskForExactTotals(FitToSites(copy));
        var text = ProtocolYaml.Write(copy, copy.Seeds);
        var protocol = AnswerDrafter.Read(text);

        var notes = declined.ConvertAll(site => $"{site.Id} has declined, and is left out.");
        notes.AddRange(ListWarnings(earlier, protocol, asked));
        notes.AddRange(DraftSizes.ListObjections(protocol));
        return new AnsweredDraft(text, [.. notes]);
    }

    /// <summary>A hospital that joins, or whose earlier sums do not serve, would otherwise release exact ones.</summary>
    private static InputSpec AddNoiseToSums(InputSpec inputs)
    {
        if (inputs.Bags is not { Standardise: Standardisation.Reusable } bags)
            return inputs;
        return inputs with { Bags = bags with { Standardise = Standardisation.Noisy } };
    }

    /// <summary>Asks for exact totals as a new draft does, if the study's recipe permits them.</summary>
    private static StudyProtocol AskForExactTotals(StudyProtocol copy)
    {
        var exact = copy with { Analyses = (copy.Analyses ?? new AnalysesSpec()) with { Exact = true } };
        return exact.Plan.Recipe.PermitsExactTotals ? exact : copy;
    }

    private static void RequireSameModels(DraftChoices choices)
    {
        if (choices is not { Predictors: null or [], AdjustFor: null or [], Head: null or "", Epsilon: null })
            throw new LamellaException(ErrorCodes.UsageWrong, "An update keeps the models, variables and protection of its study.",
                "Choose only its name and hospitals, or ask a new question.");
    }

    private static ImmutableArray<SiteSpec> ChooseSites(StudyQuestion question, List<SiteSpec> declined, DraftChoices choices)
    {
        var named = (choices.Without ?? []).Concat(choices.External ?? []);
        AnswerDrafter.RequireKnown(named, question.Sites.Select(site => site.Id.Value), "hospital");
        var sites = question.Sites.Except(declined).ExceptBy(choices.Without ?? [], site => site.Id.Value).ToList();
        if (choices.External is { } external)
            sites = sites.ConvertAll(site => site with { Role = external.Contains(site.Id.Value) ? SiteRole.External : SiteRole.Train });
        if (!sites.Exists(site => site.Role == SiteRole.Train))
            throw new LamellaException(ErrorCodes.UsageWrong, "No hospital would train the model.", "Let at least one train.");
        return [.. sites];
    }

    /// <summary>Removes from the quorum and the split the hospitals that have left or changed their role.</summary>
    private static StudyProtocol FitToSites(StudyProtocol copy)
    {
        var training = copy.MainSites;
        var quorum = copy.Quorum with
        {
            Sites = Math.Min(copy.Quorum.Sites, training.Length),
            Required = copy.Quorum.Required?.RemoveAll(site => !training.Contains(site)),
        };
        if (copy.Split is not CrossValidation { OutsideTestSet: { } outside } folds)
            return copy with { Quorum = quorum };
        var external = copy.Sites.Select(site => site.Id).Except(training);
        return copy with { Quorum = quorum, Split = folds with { OutsideTestSet = [.. outside.Intersect(external)] } };
    }

    private static IEnumerable<string> ListWarnings(StudyProtocol earlier, StudyProtocol copy, QuestionState asked)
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

        var changed = earlier.MainSites.ToImmutableSortedSet().SymmetricExcept(copy.MainSites);
        if (!changed.IsEmpty && copy.Plan.Sum.HidesHospitals)
            yield return $"Training in only one of the two studies: {string.Join(", ", changed)}. The difference between the studies' "
                + "sums describes these hospitals, despite the masks. Tell their data stewards.";
    }
}

/// <summary>Requests the counts of the patients who are new since a study.</summary>
/// <param name="Sites">The hospitals to ask.</param>
internal sealed record UpdateRequest(IReadOnlyList<string> Sites, string Purpose, string By = "");
