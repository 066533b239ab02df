using Microsoft.AspNetCore.Routing;

namespace Lamella.Coordinator;

/// <summary>The coordinator's routes for waits and contacts, and their typed client.</summary>
internal static class MailRequests
{
    public static void MapMail(this IEndpointRouteBuilder routes)
    {
        routes.OnGet("/waits", (WaitViews waits) => waits.List());
        routes.OnGet("/contacts", (ContactBook book) => book.Read());
        routes.OnPost("/contact", (ContactRequest request, ContactBook book) => book.Replace(request));
    }

    public static Task<List<WaitView>> ListWaitsAsync(this LocalClient client, CancellationToken cancellation) =>
        client.GetAsync<List<WaitView>>("waits", cancellation);

    public static Task<KnownContacts> GetContactsAsync(this LocalClient client, CancellationToken cancellation) =>
        client.GetAsync<KnownContacts>("contacts", cancellation);

    public static Task<bool> SetContactAsync(this LocalClient client, ContactRequest request, CancellationToken cancellation) =>
        client.PostAsync<bool>("contact", request, cancellation);
}
