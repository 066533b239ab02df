using System.Collections.Concurrent;
using Microsoft.Playwright;

[assembly: AssemblyFixture(typeof(Lamella.Pages.Tests.CaseBookPages))]

namespace Lamella.Pages.Tests;

/// <summary>One case book and one browser for all tests; each has a page of its own.</summary>
public sealed class CaseBookPages : IAsyncLifetime
{
    /// <summary>No test of a page is about its speed, so they wait as long as all others.</summary>
    private static readonly float Longest = (float)Eventually.Longest.TotalMilliseconds;

    private readonly TemporaryFolder folder = new();
    private readonly ConcurrentDictionary<IPage, string> open = [];
    private IPlaywright? playwright;
    private IBrowser? browser;
    private string readingPage = "";

    /// <summary>Gets the path of the page.</summary>
    public string Page { get; private set; } = "";

    /// <summary>Gets the name of a case with a lesion.</summary>
    public string WithLesion { get; private set; } = "";

    public async ValueTask InitializeAsync()
    {
        (Page, readingPage, WithLesion) = PaintedCaseBook.Write(folder.FullName);
        if (Chromium.FindHeadless() is not { } program)
            return;
        playwright = await Playwright.CreateAsync();
        Assertions.SetDefaultExpectTimeout(Longest);
        browser = await playwright.Chromium.LaunchAsync(new BrowserTypeLaunchOptions { ExecutablePath = program });
    }

    /// <summary>Gets the folder of the blinded reading.</summary>
    internal TileReviewFolder Reading => new(folder.File(PaintedCaseBook.Reading));

    /// <summary>Opens the page on which readers name tissue.</summary>
    /// <exception cref="SkipTestException">There is no browser.</exception>
    internal async Task<IPage> OpenReadingAsync(int width)
    {
        var opened = await OpenBrowserPageAsync(width, ColorScheme.Light);
        await opened.GotoAsync(new Uri(readingPage).AbsoluteUri);
        return opened;
    }

    /// <summary>Opens the page and waits for its first slide.</summary>
    /// <param name="address">What follows the page's name, such as <c>#CASE</c>.</param>
    /// <exception cref="SkipTestException">There is no browser.</exception>
    internal async Task<CaseBookPage> OpenAsync(int width = 1280, ColorScheme scheme = ColorScheme.Light, string address = "")
    {
        var opened = await OpenBrowserPageAsync(width, scheme);
        var made = new CaseBookPage(opened);
        await opened.GotoAsync(new Uri(Page).AbsoluteUri + address);
        await made.WaitForSlidesAsync();
        return made;
    }

    /// <summary>Closes the pages of the running test. An open viewer keeps a processor busy.</summary>
    internal async ValueTask ClosePagesAsync()
    {
        foreach (var page in open.Where(p => p.Value == TestContext.Current.Test!.UniqueID))
        {
            open.TryRemove(page);
            await page.Key.CloseAsync();
        }
    }

    private async Task<IPage> OpenBrowserPageAsync(int width, ColorScheme scheme)
    {
        var page = await (browser
            ?? throw new SkipTestException("needs Chromium (Debian's package chromium-headless-shell)")).NewPageAsync(
            new BrowserNewPageOptions { ViewportSize = new ViewportSize { Width = width, Height = 800 }, ColorScheme = scheme });
        page.SetDefaultTimeout(Longest);
        open[page] = TestContext.Current.Test!.UniqueID;
        return page;
    }

    public async ValueTask DisposeAsync()
    {
        if (browser is not null)
            await browser.DisposeAsync();
        playwright?.Dispose();
        folder.Dispose();
    }
}
