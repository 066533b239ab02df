using Lamella.Pathology;
using Microsoft.AspNetCore.Http;

namespace Lamella.Consoles.Tests;

/// <summary>Besides these tests, <see cref="TerminalWords"/> checks every page that a test of the consoles reads.</summary>
public sealed class PageWordingTests : FolderTests
{
    [Fact]
    public void A_step_keeps_its_words_for_a_page_on_the_way_from_a_worker()
    {
        var step = new NextStep("Add --mpp.") { OnPage = "Enter the resolution." };
        var sent = JsonSerializer.Serialize(JobRefusal.Of(new LamellaException(ErrorCodes.UsageWrong, "Unknown.", step)));

        Assert.Equal(step, JsonSerializer.Deserialize<JobRefusal>(sent)!.ToException().Step);
    }

    [Fact]
    public async Task Work_that_is_stopped_during_a_request_is_no_bug()
    {
        using var body = new MemoryStream();
        var call = new DefaultHttpContext { Response = { Body = body } };

        await Problems.CatchAsync(call, _ => Task.FromCanceled(new CancellationToken(canceled: true)));

        Assert.Equal(503, call.Response.StatusCode);
        Assert.Equal(ErrorCodes.NotRunning, JsonElement.Parse(body.ToArray()).GetProperty("code").GetString());
    }

    [Fact]
    public void A_slides_finding_names_an_option_in_a_terminal_and_a_field_on_a_page()
    {
        var finding = new Finding(FindingCodes.NoResolution, SlideVerdict.Refused, "Set it").Then(SlideSteps.SetResolution);
        var stored = JsonSerializer.Deserialize<Finding>(JsonSerializer.Serialize(finding))!;

        Assert.Equal("Set it with --mpp or in a table of overrides.", stored.Words);
        Assert.Equal("Set it under “Micrometres per pixel”.", stored.OnPage);
    }

    [Theory]
    [InlineData("nr,scan", "a.svs", "Choose it under “Column with the patient's id”, one of: nr, scan.")]
    [InlineData("patient,scan", "a.svs", "fits 1 of 1 slide: choose it under “Column with the slide's file”")]
    [InlineData("patient,scan", "z.svs", "Choose the column with the slides' file names under “Column with the slide's file”, or")]
    public void An_error_about_a_column_names_its_field(string header, string slide, string words)
    {
        File.WriteAllLines(PathOf("table.csv"), [header, "P-1,a.svs", "P-2,b.svs"]);
        void Link() => throw SlidePatients.Read(PathOf("table.csv")).CreateMismatchException([(slide, [])]);

        Assert.Contains(words, Assert.Throws<LamellaException>(Link).Step?.OnPage);
    }

    [Fact]
    public void No_page_spells_out_an_option_or_prints_a_remedy_as_it_is()
    {
        var pages = Directory.GetFiles(Path.Combine(SharedData.RepositoryRoot, "src"), "*.razor", SearchOption.AllDirectories);

        Assert.NotEmpty(pages);
        Assert.All(pages, page => Assert.Empty(TerminalWords.Find(File.ReadAllText(page))));
        Assert.All(pages, page => Assert.DoesNotMatch(@"(?<!Text="")@[\w.]+\.Remedy", File.ReadAllText(page)));
    }
}
