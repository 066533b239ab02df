using static Lamella.Site.Console.SiteConsole;

namespace Lamella.Site.Console;

/// <summary>Maps the acts on the stores that the site has extracted.</summary>
internal static class StoreRoutes
{
    public const string Report = "/stores/{store}/report", Masks = "/stores/{store}/slides";

    public static void MapStores(this WebApplication app)
    {
        app.MapGet(Report, OpenReportAsync).Allow(Steward, Pathologist);
        app.MapGet(Masks, OpenMasksAsync).Allow(Pathologist);
        app.MapAct<JobsPage>("/stores/deletion", "Delete the store {store}", DeleteAsync).Allow(Staff);
    }

    public static string AddressOf(string route, string store) => route.Replace("{store}", Uri.EscapeDataString(store));

    private static Task<IResult> OpenReportAsync(string store, HttpContext call) =>
        ViewerEntrance.EnterAsync(call, $"Open the slide report of {new LogText(store)}", AddressOf(Report, store), back: "/jobs");

    private static Task<IResult> OpenMasksAsync(string store, HttpContext call) =>
        ViewerEntrance.EnterAsync(call, $"Check the slides of {new LogText(store)}", AddressOf(Masks, store), back: "/jobs");

    private static async Task<Done> DeleteAsync(Act act)
    {
        await act.Client.DeleteStoreAsync(act["store"], CancellationToken.None);
        return new Done("/jobs", "The features are deleted. Your tables and slides stay.");
    }
}
