using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Lamella.Site;

/// <summary>The routes of <see cref="TableHistory"/>, and their client.</summary>
internal static class TableRequests
{
    public static void MapTables(this IEndpointRouteBuilder routes)
    {
        routes.OnGet("/data/matchings", (TableHistory history) => history.ListMatchingsAsync());
        routes.OnGet("/data/table", async (TableHistory history) => Results.Json(await history.SuggestTableAsync()));
        routes.OnGet("/data/columns", (string table, bool waits, TableHistory history, CancellationToken cancellation) =>
            history.ListColumnsAsync(table, waits, cancellation));
    }

    public static Task<List<PastMatching>> ListMatchingsAsync(this LocalClient client, CancellationToken cancellation) =>
        client.GetAsync<List<PastMatching>>("data/matchings", cancellation);

    public static Task<string> SuggestTableAsync(this LocalClient client, CancellationToken cancellation) =>
        client.GetAsync<string>("data/table", cancellation);

    public static Task<TableColumns> ListColumnsAsync(this LocalClient client, string table, bool waits, CancellationToken cancellation) =>
        client.GetAsync<TableColumns>($"data/columns?table={Uri.EscapeDataString(table)}&waits={waits}", cancellation);
}
