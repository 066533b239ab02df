namespace Lamella.Consoles.Tests;

public sealed class PilotCheckTests : PilotTests
{
    [Theory]
    [InlineData(30, 2, "", "looks like the outcome")]
    [InlineData(30, 2, "--outcome Result", "One of: good, poor.\nAdd: --positive CODE")]
    [InlineData(12, 2, "--outcome Result", "at least 20 patients with a slide, and there are 12")]
    [InlineData(30, 8, "--outcome Result --positive good", "at least 5 patients with the rarer outcome, and there are 3")]
    [InlineData(30, 2, "--outcome Result --positive good --predictors Result", "cannot be used: it is the outcome")]
    [InlineData(30, 2, "--outcome Result --positive good", "add: --encoder built-in")]
    public async Task A_mistake_is_named_before_anything_is_extracted(int slides, int oneIn, string options, string words)
    {
        WriteEmptySlides(slides);
        WriteTable(80, patient => patient % oneIn == 0 ? "good" : "poor");

        var (exit, said) = await RunAsync(typed: null, options.Split(' ', StringSplitOptions.RemoveEmptyEntries));

        Assert.Contains(words, said);
        Assert.Equal(1, exit);
        Assert.False(Directory.Exists(Path.Combine(Output, "store")));
    }

    [Fact]
    public async Task Numbered_slides_are_not_linked_by_a_column_that_happens_to_have_their_numbers()
    {
        WriteEmptySlides(0);
        WriteTable(30);
        File.WriteAllText(Path.Combine(Slides, "42.tif"), "");

        Assert.Matches("lists none of the slides.*A slide is called '42.tif'", (await RunAsync(typed: null)).Output);
    }

    [Fact]
    public async Task Answers_are_asked_until_they_are_valid_and_only_once_and_an_edit_is_kept()
    {
        WriteEmptySlides(30);
        WriteTable(80);

        var first = await RunAsync("99\nresult\n2\nbuilt-in\nWeight\nki67\n\n");
        Assert.Contains("Left out: 50 patients (no usable slide)", first.Output);
        Assert.Contains("Positive: poor (15)", first.Output);
        Assert.Matches("(?s)recommend H0-mini.*Kaiko-S: trained on pathology.*Licence: Kaiko.*needs no account", first.Output);
        Assert.Equal<string>(["Ki67"], ReadProtocol().Inputs.Clinical);

        var file = Path.Combine(Output, "study.yaml");
        File.WriteAllText(file, File.ReadAllText(file).Replace("Prediction of Result", "My title"));
        Assert.Contains("patients with a usable slide, and there are 0", (await RunAsync(typed: "")).Output);
        Assert.Contains("Positive: good", (await RunAsync(typed: "", "--positive", "good")).Output);
        Assert.StartsWith("My title", ReadProtocol().Title);
    }

    [Fact]
    public async Task Enter_chooses_no_encoder_and_a_project_keeps_the_one_that_was_named()
    {
        const string Extracted = "patients with a usable slide, and there are 0";
        WriteEmptySlides(30);
        WriteTable(30);
        string[] options = ["--outcome", "Result", "--positive", "good", "--predictors", "none"];

        Assert.Contains("Add: --encoder NAME", (await RunAsync("\n\n", options)).Output);
        Assert.Contains(Extracted, (await RunAsync(typed: null, [.. options, "--encoder", "built-in"])).Output);
        Assert.Contains(Extracted, (await RunAsync(typed: null)).Output);
    }

    [Fact]
    public async Task Among_numbered_codes_an_answer_means_the_code_and_not_its_place()
    {
        using var typed = new StringReader("1\n");
        Assert.Equal("1", await new PilotTerminal(typed, TextWriter.Null, default).ChooseAsync("Which?", "--event", ["0", "1"]));
    }
}
