using Microsoft.Extensions.Logging;

namespace Lamella.Coordinator;

/// <summary>Puts researchers' questions to the hospitals, and drafts studies from the answers.</summary>
internal sealed class QuestionAdministration(CoordinatorHost host, SharedEncoders encoders, ILogger<QuestionAdministration> log)
{
    /// <summary>Lists the questions, the newest first.</summary>
    public List<QuestionState> List() => [.. host.State.Questions.Values.OrderByDescending(asked => asked.Time)];

    /// <exception cref="LamellaException">The question does not exist.</exception>
    public QuestionState Find(string name) => QuestionState.Find(List(), name);

    /// <summary>Asks a question. Repeating it changes nothing.</summary>
    /// <exception cref="LamellaException">It is invalid, or names a hospital that is no member.</exception>
    public Task<QuestionState> AskAsync(QuestionRequest request, string account) => host.AskAsync(coordinator =>
    {
        var question = QuestionFile.Parse(request.Question, "the question", encoders.List());
        question = encoders.AddWeights(question);
        return Ask(coordinator, question, request.Purpose, request.By, account);
    });

    /// <inheritdoc cref="StudyUpdates.Draft"/>
    public AnsweredDraft DraftUpdate(string study, UpdateChoices choices) =>
        StudyUpdates.Draft(host.State, FederationViews.Find(host.State, study), choices);

    /// <summary>Drafts a protocol from a question's answers; unless it is chosen, its name is one that no study has.</summary>
    /// <exception cref="LamellaException">The answers allow no study yet, or a choice is invalid.</exception>
    public AnsweredDraft Draft(string name, DraftChoices choices)
    {
        var asked = Find(name);
        if (asked.Question.Updates is { } earlier)
        {
            throw new LamellaException(ErrorCodes.RequestRefused, $"A retraining is drafted from its study, {earlier}, without a question.",
                new NextStep("Draft it", "study update", $"{earlier} --at COORDINATOR --out update.yaml"));
        }

        var used = host.State.Studies.Values.Select(study => study.Protocol.Study);
        choices = choices with { Study = choices.Study ?? FreeName.Choose(asked.Question.Study, "", used) };
        return AnswerDrafter.Draft(asked, choices);
    }

    /// <summary>Gets a question to start from: an earlier one, that of a study, or else an example for all members.</summary>
    /// <exception cref="LamellaException">None has this name or hash.</exception>
    public StudyQuestion Copy(string name)
    {
        if (List().Exists(asked => asked.Question.Study == name || Readable.Hash(asked.Hash) == Readable.Hash(name)))
            return Find(name).Question with { Updates = null, Clinical = null };
        var examples = QuestionFile.Examples.ExceptBy(host.State.Studies.Values.Select(study => study.Protocol.Study), e => e.Study);
        return examples.FirstOrDefault(e => e.Study == name) is { } example
            ? example with { Sites = [.. ListMembers(host.State).Select(site => new SiteSpec(site, SiteRole.Train))] }
            : StudyQuestion.Of(FederationViews.Find(host.State, name).Protocol);
    }

    private QuestionState Ask(FederationCoordinator coordinator, StudyQuestion question, string purpose, string by, string account)
    {
        encoders.RequireShared(question.Extraction);
        var members = ListMembers(coordinator.State);
        if (question.Sites.Select(site => site.Id).Except(members).ToList() is [_, ..] unknown)
            throw new LamellaException(ErrorCodes.RequestRefused, $"The federation has no hospital {string.Join(", ", unknown)}.",
                members.Count == 0 ? "Invite the hospitals first." : $"Under 'sites', choose from: {string.Join(", ", members)}.");
        var text = question.Encode();
        var asked = new QuestionAsked(ProtocolEncoding.HashText(text), text,
            CoordinatorAdministration.RequireText(purpose, "purpose"),
            CoordinatorAdministration.RequireText(by, "name"));
        if (!coordinator.State.Questions.ContainsKey(asked.Study))
        {
            coordinator.Ask(asked);
            log.QuestionAsked(question.Study, asked.AskedBy, account);
        }

        return coordinator.State.Questions[asked.Study];
    }

    private static List<SiteId> ListMembers(FederationState state) => [.. state.Sites.Values.Where(s => !s.IsRemoved).Select(s => s.Site)];
}

/// <summary>Requests the hospitals' counts.</summary>
/// <param name="Question">The question as a person writes it, in YAML or JSON.</param>
internal sealed record QuestionRequest(string Question, string Purpose, string By = "");
