namespace Lamella.Consoles.Tests;

[Trait("Tier", "long")]
public sealed class FirstLookTests : ProjectTests
{
    [Fact]
    public async Task A_cohort_of_the_first_look_also_tests_the_model_on_all_tiles()
    {
        Paint("first", seed: 1);
        Paint("second", seed: 2);
        string[] pilot = ["pilot", PathOf("first", "slides"), PathOf("first", "slides.csv"), "--outcome", "label", "--out", Pilot];
        await RunAsync(typed: null, [.. pilot, "--encoder", "built-in", "--budget", "quick"]);
        await RunAsync(typed: null, "validate", Pilot, "--slides", PathOf("second", "slides"), "--table", PathOf("second", "slides.csv"),
            "--equal-ids", "other");
        var cohort = ValidationFolder.Find(Assert.Single(Directory.GetDirectories(Path.Combine(Pilot, "cohorts"))))!;
        Assert.Contains("may miss small lesions", ReadReport(cohort.FullName));
        Assert.Null(cohort.WarnOfNewerModel());

        var sequel = await RunAsync(typed: null, [.. pilot, "--budget", "overnight"]);
        Assert.DoesNotContain("2 studies", sequel);
        Assert.Equal(24, ReadFigure(Pilot, "external").GetProperty("patients").GetInt32());
        Assert.DoesNotContain("may miss small lesions", ReadReport(cohort.FullName));
        Assert.Null(cohort.WarnOfNewerModel());
    }

    private void Paint(string folder, ulong seed) =>
        PaintedSlideBuilder.Build(new PaintedSlideOptions { OutputFolder = PathOf(folder), Slides = 24, Width = 640, Seed = seed });
}
