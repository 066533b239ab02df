namespace Lamella.Site.Console;

/// <summary>Records that a person enters the viewer, sends them there with a ticket, and ends the visit with their session.</summary>
internal sealed class ViewerEntrance(LocalClient site) : ISessionListener
{
    public async Task OnEndedAsync(string account)
    {
        try
        {
            await site.CloseVisitsAsync(account, CancellationToken.None);
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.NotRunning)
        {
            // No visit outlasts the site's process.
        }
    }

    /// <param name="what">The act for the log.</param>
    /// <param name="page">The viewer's page.</param>
    /// <param name="back">The console's page to return to.</param>
    public static async Task<IResult> EnterAsync(HttpContext call, string what, string page, string back)
    {
        var services = call.RequestServices;
        var visit = new ViewerVisit(call.GetName(), call.GetAccount(), page, new Uri(services.GetRequiredService<WebAddress>().Url, back))
        {
            Roles = [.. new[] { ViewerVisit.Pathologist, ViewerVisit.Steward }.Where(call.User.IsInRole)],
        };
        var ticket = await services.GetRequiredService<ActLog>().RecordAsync(call, what,
            () => call.GetClient().IssueTicketAsync(visit, call.RequestAborted), _ => "Entered the viewer.");
        return Results.Redirect(ticket.AbsoluteUri);
    }
}
