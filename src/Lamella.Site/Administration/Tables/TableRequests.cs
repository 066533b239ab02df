using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Lamella.Site;

/// <summary>The routes of <see cref="TableHistory"/>, and their client.</summary>
internal static class TableRequests
{
    public static void MapTables(this IEndpointRouteBuilder routes)
    {
        routes.OnPost("/data/tables", UploadAsync);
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

    /// <inheritdoc cref="UploadedTables.Add"/>
    public static Task<string> UploadTableAsync(this LocalClient client, TableFileRequest file, CancellationToken cancellation) =>
        client.PostAsync<string>("data/tables", file, cancellation);

    /// <summary>Keeps an uploaded table only if a worker can read it.</summary>
    private static async Task<IResult> UploadAsync(TableFileRequest file, DataFolder data, TableOutlines outlines, TimeProvider time)
    {
        if (data.Root is null)
            throw new LamellaException(ErrorCodes.UsageWrong, "The site has no data folder.", "Ask the administrator to name one.");

        var name = data.Uploads.Add(file, time.GetUtcNow());
        try
        {
            await outlines.GetAsync(name, CancellationToken.None);
            return Results.Json(name);
        }
        catch (LamellaException)
        {
            DurableFile.Delete(data.PathOf(name));
            throw;
        }
    }
}
