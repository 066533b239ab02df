using static Lamella.Coordinator.Console.CoordinatorConsole;

namespace Lamella.Coordinator.Console;

/// <summary>Maps the draft and the proposal of a study's retraining.</summary>
internal static class UpdateRoutes
{
    public const string Update = "/studies/{study}/update";

    public static void MapUpdatePages(this WebApplication app)
    {
        var researchers = app.MapGroup("").Allow(Researcher);
        researchers.MapPage<UpdatePage>(Update);
        researchers.MapAct<UpdatePage>(Update, "Propose the retraining of study {study}", UpdateAsync);
    }

    public static void MapUpdateApi(this RouteGroupBuilder api)
    {
        api.MapPost($"{Update}/draft", (string study, UpdateChoices choices, HttpContext call) =>
                call.GetClient().DraftUpdateAsync(study, choices, call.RequestAborted))
            .Allow(Researcher).WithSummary("Draft the protocol that retrains a study, and compares both models on the new patients.");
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
}
