using Microsoft.Playwright;

namespace Lamella.Consoles.Tests;

/// <summary>The steps of an update with more patients, and the comparison of its studies.</summary>
public sealed partial class QuestionJourneyTests
{
    /// <summary>Only the training hospitals are asked, which keeps the journey short. Cedar has no new patients.</summary>
    private async Task UpdateAsync(SyntheticSite birch)
    {
        await Operator.ClickAsync("Update this model");
        await Operator.InspectAsync("update");
        await Operator.Page.GetByLabel("alder").UncheckAsync();
        await Operator.Page.GetByLabel("elm").UncheckAsync();
        await Operator.ClickAsync("Ask for the new patients");

        Export(birch, FirstPatients["birch"] + LaterPatients);
        await Task.WhenAll(CountNewAsync(Birch, LaterPatients), CountNewAsync(People["cedar"], 0));
        await Operator.ClickAsync("Overview");
        await Operator.SeeAsync("2 of 2 hospitals have replied");
        await Operator.InspectAsync("overview-waiting");
        await Operator.ClickAsync("Read the answers");
        await Operator.InspectAsync("update-answers");
        await Operator.ClickAsync("Draft the update");
        await Operator.InspectAsync("update-draft");
        await Operator.ClickAsync("Propose to the hospitals");
        foreach (var title in new[] { "Test on new patients", "Update:" })
            await Task.WhenAll(ApproveAsync(Birch, title), ApproveAsync(People["cedar"], title));

        await Assertions.Expect(Operator.Page.Locator(".generations dd"))
            .ToContainTextAsync(["72 patients", "30 patients", "102 patients"]);
        await Operator.InspectAsync("update-result");
    }

    private static async Task CountNewAsync(BrowserPerson steward, int patients)
    {
        await steward.ClickAsync("Studies");
        await steward.ClickAsync("Update:");
        if (patients > 0)
        {
            foreach (var step in new[] { "Extract further slides", "Estimate the time", "Extract for this study" })
                await steward.ClickAsync(step);
            await steward.SeeAsync("Your slides are extracted");
            await steward.InspectAsync("update-question");
        }

        await steward.ClickAsync("Count in the same table");
        await steward.SeeAsync($"{patients} new patients. These exact counts");
        await steward.ClickAsync("Send noisy counts");
    }

    private async Task CompareAsync(string encoder)
    {
        await Operator.ClickAsync("Compare them");
        await Operator.SeeAsync("The patients differ");
        await Operator.InspectAsync("compare");
        await Operator.ClickAsync("Overview");
        await Assertions.Expect(Operator.Page.Locator("tr", new() { HasText = "Update of response" })).ToContainTextAsync(encoder);
    }
}
