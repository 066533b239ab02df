using Microsoft.Playwright;
using static Lamella.Consoles.Tests.BrowserPerson;

namespace Lamella.Consoles.Tests;

/// <summary>
/// The tissue review at a training and an external hospital. A script names the tiles by the review's key, so these steps show that
/// answers become a conclusion, and not that the model has found a tissue.
/// </summary>
public sealed partial class QuestionJourneyTests
{
    private const string Pattern = "apocrine change";

    private const string PressKeys = "for (const key of keys) document.dispatchEvent(new KeyboardEvent('keydown', { key }));";

    private async Task ReviewTissueAsync()
    {
        await Operator.ClickAsync("Ask which tissue matters");
        await Operator.TypeAsync("Kinds of tissue", $"lymphocytes\n{Markup}");
        await Operator.ClickAsync("Ask the pathologists");
        await Operator.SeeAsync($"'{Markup}' is invalid");
        await Operator.TypeAsync("Kinds of tissue", "lymphocytes\ntumour\nstroma");
        await Operator.InspectAsync("tissue-ask");
        await Operator.ClickAsync("Ask the pathologists");

        await Task.WhenAll(ReviewAtBirchAsync(), ReviewAtElmAsync());

        await Operator.SeeAsync("at 2 of 4 hospitals");
        await Assertions.Expect(Operator.Page.Locator("#tissue")).ToContainTextAsync("birch, elm");
        await Operator.SeeAsync("The model relies most on lymphocytes");
        await Assertions.Expect(Operator.Page.Locator("#summary svg").Last).ToContainTextAsync("lymphocytes");
        await Operator.InspectAsync("tissue-conclusion");
        await Operator.ClickAsync("Read the report");
        await Operator.SeeAsync("chosen after the results");
        await Operator.SeeAsync(Pattern);
        await Operator.InspectAsync("tissue-report");
        await Operator.ClickAsync("Back to the study");
    }

    private async Task ReviewAtBirchAsync()
    {
        await HearAsync(PathologistAddress, "A tissue review waits");
        await Birch.ClickAsync("Studies");
        await Birch.SeeAsync("asks which tissue matters");
        await Birch.InspectAsync("tissue-task");
        await Birch.ClickAsync(Title);
        await Birch.InspectAsync("tissue-card");
        var keys = await StartReviewAsync("birch");
        Assert.False(await Birch.Page.EvaluateAsync<bool>("fetch('galleries').then(response => response.ok)"));

        await AnswerAndLeaveAsync(keys[..^3]);
        await Birch.Page.ReloadAsync();
        await Birch.ClickAsync("Continue");
        await Birch.SeeAsync($"you have named {keys.Length - 3} tiles");
        await Birch.Page.WaitForFunctionAsync("() => document.getElementById('picture').naturalWidth > 0");
        await Birch.InspectAsync("review");
        Assert.Contains("in another window", await SendNoAnswersAsync());

        await NameTilesAsync(Birch, keys[^3..]);
        await Birch.InspectAsync("review-end");
        await Birch.ClickAsync("See the galleries");

        // A script opens the page. Waiting for the event of that navigation could begin just too late, so this waits for its result.
        await Birch.SeeAsync("Patterns that you noticed");
        await Birch.Page.EvaluateAsync("document.readyState === 'complete' || new Promise(done => addEventListener('load', () => done()))");
        Assert.EndsWith("/galleries", Birch.Page.Url);
        await Birch.TypeAsync("Patterns that you noticed", Pattern);
        await Birch.ClickAsync("Save the proposals");
        await Birch.SeeAsync("Saved.");
        await Birch.InspectAsync("galleries");
        Assert.Contains("answers are final", await SendNoAnswersAsync());
        await HearAsync(StewardAddress, "Tissue counts wait for a signature");
        await SignCountsAsync(Birch);
        await HearAsync(ResearcherAddress, "birch has sent its tissue review");
    }

    private async Task ReviewAtElmAsync()
    {
        await NameTilesAsync(People["elm"], await StartReviewAsync("elm"));
        await CountAsJobAsync("elm");
        await SignCountsAsync(People["elm"]);
    }

    /// <summary>Counts as a console of version 0.3.0 does.</summary>
    private async Task CountAsJobAsync(string site)
    {
        var route = $"studies/{ReadReviewKey(site).Study}/tissue";
        using var client = new LocalClient(new GuestSocket(GuestSocket.Console, PathOf(site)).Socket, "");
        var job = await client.PostAsync<SiteJob>(route, "", default);
        var counted = await client.GetAsync<TissueCount>(route, default);
        Assert.Equal(job.Id, counted.Job?.Id);
        Assert.Equal(1, counted.Release?.Counts.Readers);
    }

    private TileKey ReadReviewKey(string site)
    {
        var file = Directory.GetFiles(PathOf(site, "viewer"), "key.json", SearchOption.AllDirectories).Single();
        return new TileReviewFolder(Path.GetDirectoryName(file)!).ReadKey();
    }

    /// <returns>The key to press for each tile: lymphocytes for the decisive ones, and the other kinds in turn.</returns>
    private async Task<string> StartReviewAsync(string site)
    {
        foreach (var step in new[] { "Studies", $"Name {TissueQuestion.Tiles} tiles", "Start" })
            await People[site].ClickAsync(step);
        var tiles = ReadReviewKey(site).Tiles;
        return string.Concat(tiles.Select((tile, i) => tile.Kind != TileKind.Random ? 1 : 2 + (i % 2)));
    }

    /// <summary>Leaves in the script that answers, when nothing can be saved yet. The page must warn, and the reader stays.</summary>
    private async Task AnswerAndLeaveAsync(string keys)
    {
        var warning = new TaskCompletionSource<IDialog>(TaskCreationOptions.RunContinuationsAsynchronously);
        Birch.Page.Dialog += (_, shown) => warning.TrySetResult(shown);
        var leaving = Birch.Page.EvaluateAsync($"keys => {{ {PressKeys} location.reload(); }}", keys);
        var dialog = await warning.Task.WaitAsync(Eventually.Longest);
        Assert.Equal(DialogType.BeforeUnload, dialog.Type);
        await dialog.DismissAsync();
        await leaving;
        await Birch.SeeAsync(". Saved.");
    }

    private static async Task NameTilesAsync(BrowserPerson reader, string keys)
    {
        await reader.Page.EvaluateAsync($"keys => {{ {PressKeys} }}", keys);
        await reader.SeeAsync(". Saved.");
    }

    /// <summary>Saves as a second window would that was opened before the first answer, and gets the refusal.</summary>
    private Task<string> SendNoAnswersAsync() => Birch.Page.EvaluateAsync<string>(
        "Served.ask('answers?saved=0', { reading: '', reader: '', answers: [] }).then(() => 'saved', error => error.message)");

    private async Task SignCountsAsync(BrowserPerson steward)
    {
        foreach (var step in new[] { "Console", "Studies", "Sign the tissue counts" })
            await steward.ClickAsync(step);
        await steward.SeeAsync("1 reader");
        if (steward == Birch)
            await steward.InspectAsync("tissue-counts");
        foreach (var proposal in await steward.Page.GetByLabel(Pattern).AllAsync())
            await proposal.CheckAsync();
        await steward.ClickAsync("Sign and send");
        await steward.SeeAsync("has sent its counts");
    }
}
