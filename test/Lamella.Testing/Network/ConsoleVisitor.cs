using System.Net;
using System.Text.RegularExpressions;

namespace Lamella.Testing;

/// <summary>A browser without a screen or scripts: it keeps cookies, and sends forms with their hidden fields.</summary>
internal sealed partial class ConsoleVisitor : IDisposable
{
    /// <param name="followsRedirects">Whether it follows them as a browser does.</param>
    public ConsoleVisitor(Uri console, bool followsRedirects = true)
    {
        Handler = new SocketsHttpHandler { CookieContainer = Cookies, AllowAutoRedirect = followsRedirects, UseProxy = false };
        Http = new HttpClient(Handler)
        {
            BaseAddress = console,
            Timeout = Eventually.Longest,
        };
        Http.DefaultRequestHeaders.Accept.ParseAdd("text/html");
    }

    public HttpClient Http { get; }

    /// <summary>Gets its connections, which a test can configure before the first request.</summary>
    public SocketsHttpHandler Handler { get; }

    public CookieContainer Cookies { get; } = new();

    /// <summary>Gets or sets a check of the markup of every page that it reads.</summary>
    public Action<string>? Inspect { get; set; }

    /// <summary>Signs in by a demo's link.</summary>
    public static async Task<ConsoleVisitor> EnterAsync(Uri link, bool followsRedirects = true)
    {
        var visitor = new ConsoleVisitor(new Uri(link, "/"), followsRedirects);
        await visitor.SendAsync(link.PathAndQuery, "/welcome");
        return visitor;
    }

    /// <summary>Gets a page's markup with its entities decoded, whatever its status.</summary>
    public async Task<string> ReadAsync(string page) => (await DescribeAsync(Http.GetAsync(page))).Page;

    /// <summary>Gets the hidden fields of a page's first form with an action.</summary>
    public async Task<Dictionary<string, string>> ReadFormAsync(string page, string action)
    {
        var form = Regex.Match(await Http.GetStringAsync(page), $"<form method=\"post\" action=\"{Regex.Escape(action)}\".*?</form>",
            RegexOptions.Singleline);
        return form.Success
            ? Hidden().Matches(form.Value).ToDictionary(field => field.Groups[1].Value, field =>
                WebUtility.HtmlDecode(field.Groups[2].Value))
            : throw new InvalidOperationException($"{page} has no form for {action}: {await ReadAsync(page)}");
    }

    /// <summary>Opens a page, and sends one of its forms.</summary>
    public async Task<(int Status, string Page)> SendAsync(string page, string action, params (string Name, string Value)[] fields) =>
        await PostAsync(action, await ReadFormAsync(page, action), fields);

    public Task<(int Status, string Page)> PostAsync(string action, Dictionary<string, string> hidden,
        params (string Name, string Value)[] fields) =>
        DescribeAsync(Http.PostAsync(action, new FormUrlEncodedContent(
            hidden.ExceptBy(fields.Select(f => f.Name), f => f.Key).Concat(fields.Select(f => KeyValuePair.Create(f.Name, f.Value))))));

    public void Dispose() => Http.Dispose();

    private async Task<(int Status, string Page)> DescribeAsync(Task<HttpResponseMessage> sending)
    {
        using var response = await sending;
        var markup = await response.Content.ReadAsStringAsync();
        Inspect?.Invoke(markup);
        return ((int)response.StatusCode, WebUtility.HtmlDecode(markup));
    }

    [GeneratedRegex("<input type=\"hidden\" name=\"([^\"]+)\" value=\"([^\"]*)\"")]
    private static partial Regex Hidden();
}
