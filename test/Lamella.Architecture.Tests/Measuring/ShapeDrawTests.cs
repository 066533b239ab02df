namespace Lamella.Architecture.Tests;

public sealed class ShapeDrawTests
{
    [Theory]
    [InlineData("0")]
    [InlineData("123456789")]
    public void Five_hundred_consecutive_seeds_have_every_pair_of_traits(string first)
    {
        var shapes = new ShapesOptions(["--from", first]).ListShapes().ToList();

        Assert.Equal(500, shapes.Count);
        Assert.All(shapes, shape => Assert.Equal(ShapeChoices.All.Count, shape.Traits.Count));
        Assert.All(ShapeChoices.ListPairs(), pair => Assert.Contains(shapes, shape => pair.All(shape.Has)));
    }

    [Fact]
    public void A_seed_that_was_chosen_by_its_traits_has_them_in_a_replay()
    {
        var chosen = Assert.Single(new ShapesOptions(["--fresh", "1", "--from", "7", "--with", "number,privacy"]).ListShapes());
        var replayed = Assert.Single(new ShapesOptions([$"{chosen.Seed}"]).ListShapes());

        Assert.Equal(chosen.Traits, replayed.Traits);
        Assert.True(replayed.Has(Trait.Number) && replayed.Has(Trait.Privacy));
    }

    [Fact]
    public void Two_traits_of_one_choice_mean_either()
    {
        var shapes = new ShapesOptions(["--fresh", "20", "--from", "7", "--with", "number,classes"]).ListShapes();

        Assert.Equal([Trait.Classes, Trait.Number], shapes.Select(shape => shape.Traits[0]).Distinct().Order());
    }

    [Theory]
    [InlineData("--fresh")]
    [InlineData("--fresh many")]
    [InlineData("--with Green")]
    [InlineData("--with TableOnly,NamedPrimary")]
    public void An_invalid_argument_gets_the_usage(string line) =>
        Assert.Contains("usage: ", Assert.Throws<ArgumentException>(() => new ShapesOptions(line.Split(' '))).Message);

    [Fact]
    [Trait("Tier", "long")]
    public Task A_sample_of_seeds_breaks_no_rule() => RunAsync(firstSeed: 301, count: 1);

    [Fact(Explicit = true)]
    public Task Further_seeds_break_no_rule() => RunAsync(firstSeed: 302, count: 11);

    private static async Task RunAsync(int firstSeed, int count)
    {
        using var folder = new TemporaryFolder();
        string[] arguments = ["shapes", "--from", $"{firstSeed}", "--fresh", $"{count}", "--out", folder.FullName];
        using var bench = LamellaProcess.StartAs([], arguments, "Lamella.Bench");

        var run = await bench.WaitAsync();

        Assert.True(run.Exit == 0, run.Output + run.Errors);
    }
}
