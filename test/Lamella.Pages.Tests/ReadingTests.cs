using static Microsoft.Playwright.Assertions;

namespace Lamella.Pages.Tests;

/// <summary>A pathologist names the tissue of tiles without knowing which ones decide a result.</summary>
public sealed class ReadingTests(CaseBookPages pages) : IAsyncDisposable
{
    public ValueTask DisposeAsync() => pages.ClosePagesAsync();

    [Theory]
    [InlineData(1280)]
    [InlineData(390, Explicit = true)]
    [Trait("Tier", "long")]
    public async Task All_tiles_are_named_by_keyboard_and_the_answers_fit(int width)
    {
        var page = await pages.OpenReadingAsync(width);
        var count = pages.Reading.ReadKey().Tiles.Length;
        Assert.InRange(count, 20, 72);
        await page.FillAsync("#reader", $"Dr {width}");
        await page.Keyboard.PressAsync("Enter");
        await Expect(page.Locator("#number")).ToHaveTextAsync("Tile 1");
        Assert.Empty(await Barriers.FindAsync(page));

        // A slip is taken back, and a reader who returns resumes at the same tile.
        foreach (var key in new[] { "1", "2", "z" })
            await page.Keyboard.PressAsync(key);
        await page.ReloadAsync();
        await page.Keyboard.PressAsync("Tab");
        await page.ClickAsync("#start button");
        await Expect(page.Locator("#number")).ToHaveTextAsync("Tile 2");
        for (var tile = 1; tile < count; tile++)
            await page.Keyboard.PressAsync($"{tile % 3}");
        await Expect(page.Locator("#end")).ToBeVisibleAsync();
        Assert.Empty(await Barriers.FindAsync(page));

        var saved = await page.RunAndWaitForDownloadAsync(() => page.ClickAsync("#save-all"));
        var answers = Assert.Single(pages.Reading.Import(await saved.PathAsync()));
        Assert.Equal($"Dr {width}", answers.Reader);
        Assert.Equal([0, 0, 1, 2, 0], answers.Answers.Take(5).Select(a => a ?? -1));
        Assert.DoesNotContain(null, answers.Answers.Cast<object?>());
    }
}
