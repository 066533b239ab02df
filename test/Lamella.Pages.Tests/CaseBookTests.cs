using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Lamella.Pages.Tests;

/// <summary>A pathologist reads a case book, opened from the disk.</summary>
public sealed class CaseBookTests(CaseBookPages pages) : IAsyncDisposable
{
    public ValueTask DisposeAsync() => pages.ClosePagesAsync();

    [Theory]
    [InlineData(1280, ColorScheme.Light)]
    [InlineData(1280, ColorScheme.Dark, Explicit = true)]
    [InlineData(390, ColorScheme.Light, Explicit = true)]
    [InlineData(390, ColorScheme.Dark)]
    [Trait("Tier", "long")]
    public async Task Everybody_can_read_it(int width, ColorScheme scheme)
    {
        var page = await pages.OpenAsync(width, scheme);
        Assert.Empty(await FindBarriersAsync(page));
        await page.Browser.Keyboard.PressAsync("c");
        await Expect(page.Slides).ToHaveCountAsync(3);
        if (width == 390)
            await page.Browser.ClickAsync("#list-button");
        await page.Browser.ClickAsync("#proof summary");
        await page.Browser.Locator("#tiles a").First.ClickAsync();
        await Expect(page.Browser.Locator("#proof svg").Nth(1)).ToBeVisibleAsync();
        await Expect(page.Similar).ToHaveCountAsync(6);
        Assert.Empty(await FindBarriersAsync(page));
    }

    [Fact]
    public async Task Tissue_that_was_not_read_is_hatched()
    {
        var page = await pages.OpenAsync();
        await Expect(page.Browser.Locator("#unread")).ToBeHiddenAsync();
        using var folder = new TemporaryFolder();
        using var painted = new PaintedPatients(folder.FullName, 1, maxTiles: 4);
        var book = new CaseBook(painted.Protocol, painted.Models[..1], painted.Store, folder.File("cases"), new PageChoices())
        {
            Archive = painted.All,
            Patients = "",
        };

        await page.Browser.GotoAsync(new Uri(book.Write(painted.All, _ => { }, CancellationToken.None)).AbsoluteUri);
        await page.WaitForSlidesAsync();

        var found = painted.Store.Catalogue.Slides()[0].Measures.TilesFound;
        await Expect(page.Browser.Locator("#unread")).ToContainTextAsync($"The model read 4 of {found} tiles.");
        await page.Browser.Keyboard.PressAsync("t");
        Assert.True(await page.CountPixelsAsync("canvas:not(.map)") > await page.CountPixelsAsync(".map"));
        await page.Browser.Keyboard.PressAsync("m");
        Assert.Equal(0, await page.CountPixelsAsync("canvas:not(.map)"));
    }

    [Fact]
    public async Task A_telephone_shows_the_slide_first()
    {
        var page = await pages.OpenAsync(390);
        var box = await page.Slides.First.BoundingBoxAsync();
        Assert.True(box is { Height: > 400, Width: > 340 } && box.Y + box.Height <= 800, $"{box?.Y} {box?.Width} x {box?.Height}");
        Assert.Equal(390, await page.Browser.EvaluateAsync<int>("document.documentElement.scrollWidth"));
        await Expect(page.Listed.First).Not.ToBeVisibleAsync();

        await page.Browser.ClickAsync("#list-button");
        await page.Listed.Nth(3).ClickAsync();
        await Expect(page.Case).ToHaveTextAsync("alder-004");
        await Expect(page.Listed.First).Not.ToBeVisibleAsync();
    }

    [Fact]
    public async Task The_list_is_sorted_and_filtered_and_a_link_leads_to_a_case()
    {
        var page = await pages.OpenAsync(address: "#alder-003");
        await Expect(page.Case).ToHaveTextAsync("alder-003");
        string[] names = [.. Enumerable.Range(1, PaintedCaseBook.Cases).Select(i => $"alder-00{i}")];
        await Expect(page.Listed).ToHaveTextAsync(names);

        await page.Browser.SelectOptionAsync("#sort", "wrong");
        AssertFalls((await page.GetListedAsync()).Select(c => Math.Abs((c.IsPositive ? 1 : 0) - c.Main)));
        await page.Browser.SelectOptionAsync("#sort", "apart");
        AssertFalls((await page.GetListedAsync()).Select(c => Math.Max(c.Main, c.Max) - Math.Min(c.Main, c.Min)));

        await page.Browser.FillAsync("#filter", "yes 00");
        var positive = await page.Listed.AllTextContentsAsync();
        Assert.Equal(PaintedCaseBook.Cases / 2, positive.Count);
        await page.Listed.First.ClickAsync();
        await page.Browser.Keyboard.PressAsync("ArrowDown");
        await Expect(page.Case).ToHaveTextAsync(positive[1]);
        Assert.EndsWith("#" + positive[1], page.Browser.Url);
        await page.Browser.GoBackAsync();
        await Expect(page.Case).ToHaveTextAsync(positive[0]);

        // Keys that are quicker than the slides are all counted.
        await page.Browser.EvaluateAsync("['n', 'n'].forEach(key => document.dispatchEvent(new KeyboardEvent('keydown', { key })))");
        await Expect(page.Case).ToHaveTextAsync(positive[2]);
    }

    [Theory]
    [InlineData(1280)]
    [InlineData(390)]
    public async Task The_arrows_follow_a_search_and_enter_opens_its_only_match(int width)
    {
        var page = await pages.OpenAsync(width);
        var next = page.Browser.Locator("#next");
        if (width == 390)
            await page.Browser.ClickAsync("#list-button");

        await page.Browser.FillAsync("#filter", "alder-004");
        await Expect(next).ToHaveAttributeAsync("href", "#alder-004");
        await page.Browser.Keyboard.PressAsync("Enter");
        await Expect(page.Case).ToHaveTextAsync("alder-004");
        await Expect(page.Browser.Locator("#filter")).ToHaveValueAsync("");

        await next.ClickAsync();
        await Expect(page.Case).ToHaveTextAsync("alder-005");
        await page.Browser.Keyboard.PressAsync("n");
        await Expect(page.Case).ToHaveTextAsync("alder-006");
    }

    [Theory]
    [InlineData(1280)]
    [InlineData(390)]
    public async Task An_unknown_case_in_the_address_is_named_and_no_other_is_shown(int width)
    {
        var page = await pages.OpenAsync(width, address: "#alder-002");

        await page.Browser.GotoAsync($"{new Uri(pages.Page).AbsoluteUri}#birch-017");
        await Expect(page.Browser.Locator("#verdict")).ToContainTextAsync("“birch-017” is not among the cases");
        await Expect(page.Slides).ToBeHiddenAsync();
        await Expect(page.Browser.Locator("#tiles")).ToBeHiddenAsync();

        await page.Browser.ReloadAsync();
        await Expect(page.Case).ToHaveTextAsync("Unknown case");
        await page.Browser.ClickAsync("#next");
        await Expect(page.Case).ToHaveTextAsync("alder-001");
        await Expect(page.Slides).ToBeVisibleAsync();
    }

    [Theory]
    [InlineData(1280)]
    [InlineData(390)]
    public async Task The_keyboard_keeps_its_case_and_its_decisive_tile(int width)
    {
        var page = await pages.OpenAsync(width, address: "#alder-003");
        var tile = page.Browser.Locator("#tiles a").Nth(1);

        await page.Browser.Locator(".skip").PressAsync("Enter");
        await Expect(page.Browser.Locator("#main")).ToBeFocusedAsync();
        Assert.EndsWith("#alder-003", page.Browser.Url);

        await tile.PressAsync("Enter");
        await Expect(tile).ToHaveAttributeAsync("aria-current", "true");
        await Expect(tile).ToBeFocusedAsync();
    }

    [Fact]
    public async Task Keys_zoom_and_switch_the_map_and_the_models()
    {
        var page = await pages.OpenAsync(address: "#" + pages.WithLesion);
        foreach (var (key, layer) in new[] { ("m", ".map"), ("t", "canvas:not(.map)") })
        {
            var covered = await page.CountPixelsAsync(layer);
            Assert.True(covered > 1000, $"{layer}: {covered}");
            await page.Browser.Keyboard.PressAsync(key);
            Assert.Equal(0, await page.CountPixelsAsync(layer));
            await page.Browser.Keyboard.PressAsync(key);
            Assert.Equal(covered, await page.CountPixelsAsync(layer));
        }

        var whole = await page.GetMagnificationAsync();
        await page.Browser.Keyboard.PressAsync("+");
        await page.WaitForMagnificationAsync(1.8 * whole);
        await page.Browser.Keyboard.PressAsync("0");
        await page.WaitForMagnificationAsync(whole, whole);

        var place = await page.GetPlaceAsync();
        await page.Browser.Keyboard.PressAsync("2");
        await Expect(page.Browser.Locator("#model")).ToHaveValueAsync("1");
        await Expect(page.Browser.Locator("#decisive")).ToHaveTextAsync("alder alone");
        await page.Browser.Keyboard.PressAsync("c");
        await Expect(page.Slides).ToHaveCountAsync(3);
        await page.Browser.Keyboard.PressAsync("n");
        await Expect(page.Case).Not.ToHaveTextAsync(pages.WithLesion);
        Assert.Equal(place, await page.GetPlaceAsync());
    }

    [Fact]
    public async Task Attention_is_beside_the_map_and_not_in_its_place()
    {
        var page = await pages.OpenAsync();
        await page.Browser.Keyboard.PressAsync("a");
        await Expect(page.Slides).ToHaveCountAsync(2);
        await Expect(page.Browser.Locator("#attention-colors")).ToBeVisibleAsync();
        await page.WaitForSlidesAsync();
        var colors = await page.GetColorsAsync();
        Assert.NotEqual(colors[0], colors[1]);
        Assert.Empty(await FindBarriersAsync(page));

        await page.Browser.Keyboard.PressAsync("c");
        await Expect(page.Slides).ToHaveCountAsync(3);
        await Expect(page.Browser.Locator("#attention-colors")).ToBeHiddenAsync();
    }

    [Fact]
    public async Task A_decisive_tile_leads_to_its_place_and_to_similar_ones()
    {
        var page = await pages.OpenAsync();
        var whole = await page.GetMagnificationAsync();
        await page.Browser.Locator("#tiles a").First.ClickAsync();
        await page.WaitForMagnificationAsync(1.2 * whole);
        await page.Browser.WaitForFunctionAsync(
            "OpenSeadragon.getViewer(document.querySelector('.slide')).world.getItemAt(1)?.getFullyLoaded()");
        await Expect(page.Similar).ToHaveCountAsync(6);

        var similar = page.Browser.Locator("#similar a").First;
        var target = await similar.GetAttributeAsync("href");
        await similar.ClickAsync();
        await Expect(page.Case).ToHaveTextAsync(target![1..].Split('/')[0]);
    }

    [Fact]
    public async Task A_model_is_not_called_doubtful_for_want_of_patients()
    {
        var page = await pages.OpenAsync();
        var doubtful = await page.Browser.EvaluateAsync<bool[]>(
            "[[1, null], [2, 0.3], [24, 0.3]].map(([marked, low]) => Proof.isDoubtful({ marked, truth: { low } }))");
        Assert.Equal([false, false, true], doubtful);
    }

    /// <summary>By chance, an AUC is within 0.21 of a half with 15 and 15 patients, 0.11 with 50 and 50, and 0.19 with 10 and 90.</summary>
    [Theory]
    [InlineData(0.68, 30, 15, false, true)]
    [InlineData(0.73, 30, 15, false, false)]
    [InlineData(0.68, 100, 50, false, false)]
    [InlineData(0.68, 100, 10, false, true)]
    [InlineData(0.68, 100, 90, false, true)]
    [InlineData(0.68, 100, 10, true, true)]
    [InlineData(0.68, 100, 90, true, false)]
    public async Task An_accuracy_that_chance_can_explain_gets_a_caution(double accuracy, int known, int positives, bool isSurvival,
        bool isCautioned)
    {
        const string Script = "({ accuracy, ...index }) => Proof.sumUp({ accuracy }, index).map(p => p.textContent).join()";
        string[]? classes = isSurvival ? null : ["no", "yes"];
        var page = await pages.OpenAsync();

        var words = await page.Browser.EvaluateAsync<string>(Script, new { accuracy, tested = known, known, positives, classes });

        Assert.Equal(isCautioned, words.Contains("guessing may do as well"));
    }

    /// <summary>Asserts that values fall, but for their rounding.</summary>
    private static void AssertFalls(IEnumerable<double> values)
    {
        var all = values.ToList();
        Assert.All(all.Zip(all.Skip(1)), pair => Assert.True(pair.First > pair.Second - 0.011, $"{pair}"));
        Assert.True(all[0] > all[^1]);
    }

    private static async Task<IEnumerable<string>> FindBarriersAsync(CaseBookPage page)
    {
        await page.WaitForSlidesAsync();
        return await Barriers.FindAsync(page.Browser);
    }
}
