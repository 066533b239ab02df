using static Lamella.Coordinator.Console.CoordinatorConsole;

namespace Lamella.Coordinator.Console;

/// <summary>Maps the proposal of an update, and the question and the two studies of one that 0.4.0 or a program began.</summary>
internal static class UpdateRoutes
{
    public const string Update = "/studies/{study}/update", Proposal = "/questions/{question}/update";

    /// <summary>The box that asks for the test of the earlier model.</summary>
    public const string TestField = "test";

    public static void MapUpdatePages(this WebApplication app)
    {
        var researchers = app.MapGroup("").Allow(Researcher);
        researchers.MapPage<UpdatePage>(Update);
        researchers.MapAct<UpdatePage>(Update, "Propose the retraining of study {study}", UpdateAsync);
        researchers.MapAct<DraftPage>(Proposal, "Propose a retraining from question {question}", ProposeAsync);
    }

    public static void MapUpdateApi(this RouteGroupBuilder api)
    {
        api.MapPost($"{Update}/draft", (string study, UpdateChoices choices, HttpContext call) =>
                call.GetClient().DraftUpdateAsync(study, choices, call.RequestAborted))
            .Allow(Researcher).WithSummary("Draft the protocol that retrains a study, and compares both models on the new patients.");
        api.MapPost(Update, (string study, UpdateRequest request, HttpContext call) => ApiActs.ActAsync(call,
            $"Ask for the new patients since study {Readable.Hash(study)}",
            client => client.AskForUpdateAsync(study, request with { By = call.GetName() }, CancellationToken.None)))
            .Allow(Researcher).WithSummary("Ask how many patients are new since a study. The question's draft is the study's retraining.");
    }

    private static async Task<Done> UpdateAsync(Act act)
    {
        var members = ExternalValidation.ListMembers(await act.Client.GetFederationAsync(CancellationToken.None));
        var byRole = members.ToLookup(site => act[DraftForm.Role + site]);
        var choices = new UpdateChoices([.. byRole[DraftForm.Trains]], [.. byRole[DraftForm.Tests]], [.. byRole[DraftForm.LeftOut]]);
        var draft = await act.Client.DraftUpdateAsync(act["study"], choices, CancellationToken.None);

        // The page has chosen the name, so a form that is sent twice proposes one study.
        var update = draft.Read();
        if (update.Study != act["name"])
            throw new LamellaException(ErrorCodes.RequestRefused, "A retraining was proposed meanwhile.", "Look for it in the overview.");

        var done = await ProposalForm.ProposeAsync(act, update);
        return done with { Message = string.Join(' ', draft.Notes.Prepend(done.Message)) };
    }

    private static async Task<Done> ProposeAsync(Act act)
    {
        var update = await ProposalForm.ReadAsync(act);
        if (act[TestField] == "" || update.Updates is null)
            return await ProposalForm.ProposeAsync(act, update);

        // The test is prepared first, so that nothing is proposed if the earlier model cannot be tested.
        var request = new ValidationRequest([.. update.Sites.Select(site => site.Id.Value)], act["purpose"], OnlyNewPatients: true);
        var test = await ExternalValidation.PrepareAsync(act.Call, update.Updates, request);
        var done = await ProposalForm.ProposeAsync(act, update);
        await ProposalForm.ProposeAsync(act, test);
        return done with { Message = $"The studies {update.Study} and {test.Study} are proposed. Each hospital now decides on both." };
    }
}
