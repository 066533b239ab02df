namespace Lamella.Coordinator.Console;

/// <summary>Maps the form with which a researcher asks which tissue a study's model relies on.</summary>
internal static class TissueRoutes
{
    public const string Question = "/studies/{study}/tissue";

    public static void MapTissue(this WebApplication app) =>
        app.MapAct<StudyPage>(Question, "Ask which tissue matters in study {study}", AskAsync).Allow(CoordinatorConsole.Researcher);

    private static async Task<Done> AskAsync(Act act)
    {
        var kinds = act.GetText("kinds").Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        await act.Client.AskTissueAsync(act["study"], new TissueRequest(act.By, [.. kinds], act.Find("class")), CancellationToken.None);
        const string Message = "The hospitals are asked. Their pathologists find the review in their consoles.";
        return new Done(StudyPage.AddressOf(act["study"]), Message) { IsPassing = true };
    }
}
