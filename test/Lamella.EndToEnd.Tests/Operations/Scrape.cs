using System.Net;

namespace Lamella.EndToEnd.Tests;

/// <summary>The operations port as an agent on the machine asks it.</summary>
internal sealed class Scrape(Uri port) : IDisposable
{
    private readonly HttpClient http = new(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = port };

    /// <summary>The values of /metrics by name with labels, as text.</summary>
    public async Task<Dictionary<string, double>> MetricsAsync()
    {
        using var answer = await http.GetAsync(new Uri("metrics", UriKind.Relative));
        Assert.Equal("text/plain; version=0.0.4; charset=utf-8", answer.Content.Headers.ContentType?.ToString());
        return Parse(await answer.Content.ReadAsStringAsync());
    }

    /// <summary>The values of a page by name with labels. Empty braces mean no labels.</summary>
    public static Dictionary<string, double> Parse(string page) =>
        page.Replace("{} ", " ").Split('\n', StringSplitOptions.RemoveEmptyEntries).Where(line => line[0] != '#')
            .ToDictionary(line => line[..line.LastIndexOf(' ')], line => double.Parse(line[(line.LastIndexOf(' ') + 1)..]));

    public async Task<(HttpStatusCode Status, string Text)> GetAsync(string what)
    {
        using var answer = await http.GetAsync(new Uri(what, UriKind.Relative));
        return (answer.StatusCode, await answer.Content.ReadAsStringAsync());
    }

    public void Dispose() => http.Dispose();
}
