using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Lamella.Consoles.Tests;

/// <summary>
/// Every role asks every route of the route table, with a valid antiforgery token and no field. The statuses are on record: a visitor's
/// first, then those of the roles in their order.
/// </summary>
public sealed partial class RouteTests : ConsoleTests
{
    [Fact]
    public async Task The_consortiums_console_answers_each_role_as_recorded() =>
        Compare("coordinator", await AskAsync(await StartAsync(CoordinatorConsole.Kind), CoordinatorConsole.Kind));

    [Fact]
    public async Task The_hospitals_console_answers_each_role_as_recorded()
    {
        await StartViewerAsync();
        Compare("site", await AskAsync(await StartAsync(SiteConsole.Kind), SiteConsole.Kind));
    }

    [Fact]
    public async Task The_viewer_answers_only_a_ticket_and_each_ticket_once()
    {
        var (viewer, console) = (await StartViewerAsync(), await StartAsync(SiteConsole.Kind));
        var address = viewer.Services.GetRequiredService<WebAddress>().Url;
        using var sent = await (await console.EnterAsync("pathologist", followsRedirects: false)).Http.GetAsync($"{Study}/cases");
        var stranger = Keep(new ConsoleVisitor(address, followsRedirects: false));
        var pathologist = Keep(new ConsoleVisitor(address, followsRedirects: false));
        await pathologist.ReadAsync(sent.Headers.Location!.PathAndQuery);

        Assert.Contains("This link has expired", await stranger.ReadAsync(sent.Headers.Location.PathAndQuery));
        List<string> lines = [];
        foreach (var (method, route) in RoutesOf(viewer))
            lines.Add($"{await AskAsync(stranger, method, route)} {await AskAsync(pathologist, method, route)} {method} {route}");
        Compare("viewer", lines);
    }

    [Theory]
    [InlineData(GuestSocket.Console, "tile-jobs", "explanations", "cohorts", "exclusions", "viewer/visits", "viewer/corrections")]
    [InlineData(GuestSocket.Viewer, "tile-jobs", "answers", "policy", "withdrawals", "viewer/tickets")]
    public async Task A_guests_socket_lacks_the_routes_of_others(string guest, params string[] routes)
    {
        using var client = new LocalClient(new GuestSocket(guest, Site.FullName).Socket, "");
        foreach (var route in routes)
            Assert.Contains("(404)",
                (await Assert.ThrowsAsync<LamellaException>(() => client.PostAsync<bool>(route, true, default))).Fault);
        var secret = await Assert.ThrowsAsync<LamellaException>(() => client.GetAsync<bool>("viewer" + Study, default));
        Assert.Contains(guest == GuestSocket.Console ? "(404)" : "no cases to show", secret.Fault);
    }

    private static void Compare(string program, List<string> lines) =>
        RecordedLines.Compare($"test/Lamella.Consoles.Tests/Routes/{program}.txt", lines);

    /// <summary>Lists the routes; signing out comes last.</summary>
    private static IEnumerable<(string Method, string Route)> RoutesOf(WebApplication app) =>
        from endpoint in app.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
        from method in endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods ?? ["GET"]
        orderby endpoint.RoutePattern.RawText == "/sign-out"
        select (method, endpoint.RoutePattern.RawText);

    private async Task<List<string>> AskAsync(RunningConsole console, ConsoleKind kind)
    {
        await PutQuestionAsync(QuestionTests.Question);
        List<(ConsoleVisitor Browser, Dictionary<string, string> Form, string? Token)> people = [];
        foreach (var role in kind.Everyone.Prepend(null))
        {
            var browser = role is null ? console.Visit(followsRedirects: false) : await console.EnterAsync(role, followsRedirects: false);
            var token = role is null ? null
                : await console.App.Services.GetRequiredService<AccountManager>().CreateTokenAsync(role, "test", 1);
            people.Add((browser, await browser.ReadFormAsync("/sign-in", "/sign-in"), token));
        }

        List<string> lines = [];
        foreach (var (method, route) in RoutesOf(console.App))
        {
            var statuses = "";
            foreach (var (browser, form, token) in people)
                statuses += await AskAsync(browser, method, route, route.StartsWith("/api/", StringComparison.Ordinal) ? null : form, token)
                    + " ";
            lines.Add($"{statuses}{method} {route}");
        }

        return lines;
    }

    /// <param name="form">The fields of a POST; null for JSON.</param>
    private async Task<int> AskAsync(ConsoleVisitor browser, string method, string route, Dictionary<string, string>? form = null,
        string? token = null)
    {
        route = route.Replace("{question}", "first");
        var path = Parameter().Replace(route.Replace("/studies/{study}", Study).Replace("/assets/{name}", "/assets/lamella.css"), "1");
        using var request = new HttpRequestMessage(HttpMethod.Parse(method), path.EndsWith("/map", StringComparison.Ordinal)
            ? path + "?table=export.csv" : path);
        request.Content = method == "GET" ? null : form is null ? JsonContent.Create(new { }) : new FormUrlEncodedContent(form);
        request.Headers.Authorization = form is null && token is not null ? new("Bearer", token) : null;
        using var response = await browser.Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        Assert.DoesNotContain("unsafe", Assert.Single(response.Headers.GetValues("Content-Security-Policy")));
        return (int)response.StatusCode;
    }

    [GeneratedRegex(@"\{[^}]+\}")]
    private static partial Regex Parameter();
}
