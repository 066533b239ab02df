using static Lamella.Site.Console.SiteConsole;

namespace Lamella.Site.Console;

/// <summary>Maps the acts on the stores that the site has extracted.</summary>
internal static class StoreRoutes
{
    public const string Report = "/stores/{store}/report";

    public static void MapStores(this WebApplication app)
    {
        app.MapGet(Report, OpenReportAsync).Allow(Steward, Pathologist);
        app.MapAct<JobsPage>("/stores/deletion", "Delete the store {store}", DeleteAsync).Allow(Staff);
    }

    public static string GetReportAddress(string store) => Report.Replace("{store}", Uri.EscapeDataString(store));

    private static Task<IResult> OpenReportAsync(string store, HttpContext call) =>
        ViewerEntrance.EnterAsync(call, $"Open the slide report of {new LogText(store)}", GetReportAddress(store), back: "/jobs");

    private static async Task<Done> DeleteAsync(Act act)
    {
        await act.Client.DeleteStoreAsync(act["store"], CancellationToken.None);
        return new Done("/jobs", "The features are deleted. Your tables and slides stay.");
    }
}
