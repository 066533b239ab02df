using Microsoft.Playwright;

namespace Lamella.Consoles.Tests;

/// <summary>The steps of an update with more patients, and the comparison of its studies.</summary>
public sealed partial class QuestionJourneyTests
{
    /// <summary>Only the training hospitals take part, which keeps the journey short. Cedar has no new patients.</summary>
    private async Task UpdateAsync(SyntheticSite birch)
    {
        const int LateSlides = 12;
        await Operator.ClickAsync("Retrain this model");
        await Operator.InspectAsync("update");
        await Operator.ChooseAsync("alder", DraftForm.LeftOut);
        await Operator.ChooseAsync("elm", DraftForm.LeftOut);
        await Operator.ClickAsync("Propose the retraining");

        Export(birch, FirstPatients["birch"] + LaterPatients - LateSlides);
        await ExtractNewAsync(LaterPatients - LateSlides);
        await Birch.ClickAsync("Check with the same data");
        await Birch.SeeAsync("Your data fit");

        // Slides that arrive after the check must not be lost either.
        Export(birch, FirstPatients["birch"] + LaterPatients);
        await ExtractNewAsync(LateSlides);
        await Birch.SeeAsync("This check lacks your new slides");
        await Birch.InspectAsync("update-outdated");
        await Birch.ClickAsync("Check with the new slides");
        await Birch.SeeAsync("Your data fit");
        await Birch.SeeAsync("the comparison of both models describes this hospital alone");
        await Task.WhenAll(Birch.ClickAsync("Approve and sign"), ApproveAsync(People["cedar"], "Retraining:"));

        await Operator.SeeAsync("New minus earlier model");
        await Operator.SeeAsync("Over all 102 patients");
        await Operator.InspectAsync("update-result");
        await Birch.SeeAsync($"On {LaterPatients} new patients of 1 hospital");
        await AssertFewSignaturesAsync();
    }

    private async Task ExtractNewAsync(int slides)
    {
        await Birch.ClickAsync("Studies");
        await Birch.ClickAsync("Retraining:");
        await Birch.SeeAsync($"{slides} slide files arrived");
        await Assertions.Expect(Birch.Page.GetByText("Check with the same data")).ToBeHiddenAsync();
        await Birch.InspectAsync("update-slides");
        await Birch.ClickAsync("Estimate the time");
        await Birch.ClickAsync("Extract for this study");
        await Birch.SeeAsync($"({slides} new)");
    }

    /// <summary>A hospital's people sign the answer, the study, the counts of tissue and the update.</summary>
    private async Task AssertFewSignaturesAsync()
    {
        await Terminal.DoAsync("study", "fetch", "response-update", "--at", PathOf("c"), "--out", PathOf("fetched"));
        using var ledger = LedgerSource.Open(PathOf("fetched", StudyDownload.Ledger));
        var signed = ledger.Where(entry => EventEncoding.Decode(entry.Body.AsSpan()) is QuestionAnswered or StudyApproved or TilesReviewed);
        Assert.Equal(4, signed.CountBy(entry => entry.Signer).Max(hospital => hospital.Value));
    }

    private async Task CompareAsync(string encoder)
    {
        await Operator.ClickAsync("Compare them");
        await Operator.SeeAsync("The patients differ");
        await Operator.InspectAsync("compare");
        await Operator.ClickAsync("Overview");
        await Assertions.Expect(Operator.Page.Locator("tr", new() { HasText = "Retraining of" })).ToContainTextAsync(encoder);
    }
}
