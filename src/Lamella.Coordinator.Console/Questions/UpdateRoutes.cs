using static Lamella.Coordinator.Console.CoordinatorConsole;

namespace Lamella.Coordinator.Console;

/// <summary>Maps the two acts of an update: the question about new patients, and the proposal of its two studies.</summary>
internal static class UpdateRoutes
{
    public const string Question = "/studies/{study}/update", Proposal = "/questions/{question}/update";

    /// <summary>The box that asks for the test of the earlier model.</summary>
    public const string TestField = "test";

    public static void MapUpdatePages(this WebApplication app)
    {
        var researchers = app.MapGroup("").Allow(Researcher);
        researchers.MapPage<UpdatePage>(Question);
        researchers.MapAct<UpdatePage>(Question, "Ask for the new patients since study {study}", AskAsync);
        researchers.MapAct<DraftPage>(Proposal, "Propose an update from question {question}", ProposeAsync);
    }

    public static void MapUpdateApi(this RouteGroupBuilder api) =>
        api.MapPost(Question, (string study, UpdateRequest request, HttpContext call) => ApiActs.ActAsync(call,
            $"Ask for the new patients since study {Readable.Hash(study)}",
            client => client.AskForUpdateAsync(study, request with { By = call.GetName() }, CancellationToken.None)))
            .Allow(Researcher).WithSummary("Ask how many patients are new since a study. The question's draft is the study's update.");

    private static async Task<Done> AskAsync(Act act)
    {
        var request = new UpdateRequest(act.GetAll("sites"), act["purpose"], act.By);
        var asked = await act.Client.AskForUpdateAsync(act["study"], request, CancellationToken.None);
        return new Done(AskingRoutes.AddressOf(asked.Hash), "The question is sent. Each hospital now counts its new patients.");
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
