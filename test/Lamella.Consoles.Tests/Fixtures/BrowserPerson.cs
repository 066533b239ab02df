using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Deque.AxeCore.Commons;
using Microsoft.Playwright;

namespace Lamella.Consoles.Tests;

/// <summary>A person with a browser of their own, who finds everything by its words.</summary>
internal sealed class BrowserPerson
{
    /// <summary>Markup that people type; as an element it would have this id.</summary>
    public const string Markup = "<i id=injected>&amp;\"</i>";

    /// <summary>The environment variable that names a folder for pictures of every page.</summary>
    private const string Pictures = "LAMELLA_SCREENSHOTS";

    /// <summary>Runs axe in the page. The package's runner opens a window for each run, which costs more than the check.</summary>
    private const string FindBarriers = """
        async () => {
          const found = await axe.run({ runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'], resultTypes: ['violations'] });
          return found.passes.length ? found.violations.map(rule => `${rule.id}: ${rule.nodes[0].html}`) : ['nothing was checked'];
        }
        """;

    private static readonly string Axe = new BundledAxeScriptProvider().GetScript();

    private readonly ConcurrentQueue<string> complaints = [];

    /// <summary>The person's id at an identity provider; null for an account of the console.</summary>
    private string? identity;

    private BrowserPerson(IPage page)
    {
        Page = page;
        page.SetDefaultTimeout((float)Eventually.Longest.TotalMilliseconds);
        Assertions.SetDefaultExpectTimeout((float)Eventually.Longest.TotalMilliseconds);
        page.PageError += (_, error) => complaints.Enqueue(error);
        page.Console += (_, message) =>
        {
            if (message.Text.Contains("Content Security Policy", StringComparison.Ordinal))
                complaints.Enqueue(message.Text);
        };
    }

    public IPage Page { get; }

    public int Clicks { get; private set; }

    public static Task<IBrowser> LaunchAsync(IPlaywright playwright)
    {
        var chromium = Chromium.FindHeadless()
            ?? throw new SkipTestException("needs Chromium (Debian's package chromium-headless-shell)");

        // Chromium would otherwise draw each page on a GPU that the processor emulates.
        return playwright.Chromium.LaunchAsync(new() { ExecutablePath = chromium, Args = ["--disable-gpu"] });
    }

    public static async Task<BrowserPerson> OpenAsync(IBrowser browser, string address)
    {
        var options = new BrowserNewPageOptions { ViewportSize = new() { Width = 1280, Height = 800 }, IgnoreHTTPSErrors = true };
        var person = new BrowserPerson(await browser.NewPageAsync(options));
        await person.Page.GotoAsync(address);
        return person;
    }

    /// <summary>Clicks the first visible link, button or summary with some words.</summary>
    public async Task ClickAsync(string words)
    {
        Clicks++;
        await ExplainAsync(Page.Locator("a:visible, button:visible, summary:visible", new() { HasText = words }).First.ClickAsync());
        await Eventually.HoldsAsync(IsLoadedAsync);
    }

    /// <summary>Signs in on the page of an identity provider.</summary>
    public async Task ProveAsync(string person)
    {
        await TypeAsync("Person", identity = person);
        await ClickAsync(IdentityProvider.Button);
    }

    /// <summary>Clicks a button that signs, and completes what single sign-on then asks for.</summary>
    public async Task SignAsync(string words)
    {
        await ClickAsync(words);
        if (identity is null)
            return;
        await ProveAsync(identity);
        await ClickAsync("Sign as");
    }

    /// <summary>Clicks a link, and gets the path of the file that it downloads.</summary>
    public async Task<string> DownloadAsync(string words) =>
        await (await Page.RunAndWaitForDownloadAsync(() => ClickAsync(words))).PathAsync();

    public Task TypeAsync(string label, string text) => ExplainAsync(Field(label).FillAsync(text));

    public Task ChooseAsync(string label, string option) => Field(label).SelectOptionAsync(new SelectOptionValue { Label = option });

    /// <summary>Ticks variables on the page of a draft, and applies them.</summary>
    public async Task PredictFromAsync(params string[] variables)
    {
        foreach (var variable in variables)
            await Page.Locator($"[name=predictor][value={variable}]").CheckAsync();
        await ClickAsync("Use these predictors");
    }

    public Task SeeAsync(string words) => ExplainAsync(Page.GetByText(words).And(Page.Locator(":visible")).First.WaitForAsync());

    /// <summary>Gets the code or link that a page shows once.</summary>
    public Task<string> CopyAsync() => Page.Locator(".secret").InnerTextAsync();

    /// <summary>Sets a password and a second factor on the page of a link.</summary>
    public async Task SetUpAsync()
    {
        await TypeAsync("Password", "four unrelated words here");
        await TypeAsync("Code", AuthenticatorApp.Code(await Page.Locator("#key").InnerTextAsync()));
        await ClickAsync("Save and sign in");
    }

    /// <summary>
    /// Checks the page, wide and light and narrow and dark: no barrier, no overflow, no broken policy, no markup of a user.
    /// </summary>
    public async Task InspectAsync(string name)
    {
        await Page.EvaluateAsync(Axe);
        foreach (var (width, scheme) in new[] { (390, ColorScheme.Dark), (1280, ColorScheme.Light) })
        {
            await Page.SetViewportSizeAsync(width, 800);
            await Page.EmulateMediaAsync(new() { ColorScheme = scheme });
            foreach (var barrier in await Page.EvaluateAsync<string[]>(FindBarriers))
                complaints.Enqueue($"{name} at {width}: {barrier}");
            if (await Page.EvaluateAsync<bool>("document.documentElement.scrollWidth > innerWidth || !!window.injected"))
                complaints.Enqueue($"{name} at {width}: too wide, or markup became an element");
            if (Environment.GetEnvironmentVariable(Pictures) is { } folder)
                await Page.ScreenshotAsync(
                    new() { Path = Path.Combine(folder, $"{name}-{width}.png"), FullPage = true, Caret = ScreenshotCaret.Initial });
        }
    }

    /// <summary>Closes the browser, and returns what was wrong with its pages.</summary>
    public async Task<IEnumerable<string>> LeaveAsync()
    {
        await Page.Context.CloseAsync();
        return complaints;
    }

    /// <summary>Asks the page itself, because on a busy machine Playwright's wait for the load event can miss it.</summary>
    private async Task<bool> IsLoadedAsync()
    {
        try
        {
            return await Page.EvaluateAsync<bool>("document.readyState === 'complete'");
        }
        catch (PlaywrightException) when (!Page.IsClosed)
        {
            // Another page has just replaced this one.
            return false;
        }
    }

    private async Task ExplainAsync(Task step)
    {
        try
        {
            await step;
        }
        catch (TimeoutException error)
        {
            Assert.Fail($"{error.Message}\n{Page.Url} says:\n{await Page.InnerTextAsync("body")}\n{string.Join('\n', complaints)}");
        }
    }

    private ILocator Field(string label) =>
        Page.GetByLabel(new Regex($@"^\s*{Regex.Escape(label)}\s*(optional)?\s*$")).And(Page.Locator(":visible")).First;
}
