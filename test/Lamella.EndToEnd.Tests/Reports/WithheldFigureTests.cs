namespace Lamella.EndToEnd.Tests;

/// <summary>A drafted study that cannot give a figure ends in a report that says so, and prints no figure made of noise.</summary>
public sealed class WithheldFigureTests : DraftTests
{
    private string? reportFile;

    [Fact]
    public async Task A_rare_class_leaves_the_figure_within_hospitals()
    {
        var findings = await SimulateAsync([70, 60, 50], "stage", (hospital, i, age) => (i, age) switch
        {
            ( < 2, _) when hospital < 2 => "rare",
            (_, > 60) => "late",
            _ => "early",
        });

        Assert.Equal("This study has no AUC over all patients.", Text(findings.GetProperty("accuracy"), "headline"));
        Assert.Contains("too few patients of one of the classes", Text(Figure(findings, "overall"), "absence"));
        Assert.InRange(Figure(findings, "within-hospitals").GetProperty("low").GetDouble(), 0.6, 1);
        Assert.DoesNotContain("or lower", Text(findings.GetProperty("together"), "headline"));
    }

    [Fact]
    public async Task A_single_external_hospital_has_one_figure()
    {
        var findings = await SimulateAsync([40, 40, 40, 50], "response", (_, _, age) => Respond(age), "--external", "h3");

        var own = Figure(findings, "hospital");
        Assert.Equal("h3", own.GetProperty("sites")[0].GetString());
        Assert.Equal(own.GetProperty("value").GetDouble(), Figure(findings, "external").GetProperty("value").GetDouble());
    }

    [Fact]
    public async Task The_first_page_says_that_small_external_hospitals_have_no_figure()
    {
        var findings = await SimulateAsync([40, 40, 40, 9, 9], "response", (_, _, age) => Respond(age), "--external", "h3", "h4");

        Assert.Contains("that trained", Text(findings.GetProperty("accuracy"), "headline"));
        Assert.Contains("There is no overall figure at the external hospitals. For research only.", File.ReadAllText(reportFile!));
    }

    [Fact]
    public async Task An_external_hospital_of_three_does_not_cost_the_others_their_totals()
    {
        var findings = await SimulateAsync([50, 50, 50, 45, 3], "death,months",
            (_, i, age) => $"{Math.Min(1, i % 3)},{40 * Math.Exp((60 - age) / 20):0.0}", "--external", "h2", "h3", "h4");

        Assert.Matches("^On the 98 patients of 3 hospitals that did not train, .* reached C-index 0.[678]",
            Text(findings.GetProperty("accuracy"), "headline"));
        Assert.Equal(JsonValueKind.Number, Figure(findings, "external").GetProperty("value").ValueKind);
        var page = File.ReadAllText(reportFile!);
        Assert.Contains("These hospitals have no public result: h4 (external).", page);
        Assert.DoesNotContain("No external validation", page);
    }

    [Fact]
    public async Task External_hospitals_with_only_a_figure_within_them_are_a_validation()
    {
        var findings = await SimulateAsync([70, 70, 38, 38], "stage", (hospital, i, age) => (i, age) switch
        {
            _ when i < (hospital < 2 ? 12 : 1) => "rare",
            (_, > 60) => "late",
            _ => "early",
        }, "--external", "h2", "h3");

        Assert.Equal(JsonValueKind.Null, Figure(findings, "external").GetProperty("value").ValueKind);
        var page = File.ReadAllText(reportFile!);
        Assert.Contains("Within hospitals, where rare classes weigh little", page);
        Assert.DoesNotContain("No external validation", page);
    }

    private static string Respond(double age) => age > 60 ? "yes" : "no";

    private static string? Text(JsonElement parent, string key) => parent.GetProperty(key).GetString();

    private static JsonElement Figure(JsonElement findings, string kind) =>
        findings.GetProperty("figures").EnumerateArray().Last(figure => Text(figure, "kind") == kind);

    /// <param name="getCells">Gets the last cells of a row from the hospital, the patient's number and her age with noise.</param>
    private async Task<JsonElement> SimulateAsync(int[] sizes, string heads, Func<int, int, double, string> getCells,
        params string[] options)
    {
        var random = new RandomStream(3, "withheld", "table", 0);
        List<string> rows = [$"patient,hospital,age,{heads}"];
        foreach (var (hospital, size) in sizes.Index())
        {
            for (var i = 0; i < size; i++)
            {
                var age = 60 + (10 * random.NextGaussian());
                rows.Add($"p{hospital}-{i},h{hospital},{age:0},{getCells(hospital, i, age + (10 * random.NextGaussian()))}");
            }
        }

        await File.WriteAllLinesAsync(PathOf("patients.csv"), rows);
        var study = Create();
        string[] outcomes = heads.Split(',') is [var happened, var time] ? ["--event", happened, "--time", time] : ["--outcome", heads];
        study.Draft(["--table", PathOf("patients.csv"), "--site", "hospital", .. outcomes, .. options]);
        var outcome = await SimulateAsync(study);
        reportFile = outcome.ReportFile;
        return JsonElement.Parse(await File.ReadAllTextAsync(Path.Combine(outcome.Folder, "findings.json")));
    }
}
