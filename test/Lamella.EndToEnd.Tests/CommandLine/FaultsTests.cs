namespace Lamella.EndToEnd.Tests;

public class FaultsTests
{
    [Fact]
    [Trait("Tier", "long")]
    public async Task A_seed_is_the_same_history_in_every_process()
    {
        // Two studies at once: what is enumerated by hash would come in another order in another process.
        var first = await LamellaProcess.RunFaultsAsync("replay", "9009");
        var second = await LamellaProcess.RunFaultsAsync("replay", "9009");
        Assert.Equal(0, first.Exit);
        Assert.NotEmpty(first.Output);
        Assert.Equal(first.Output, second.Output);
    }

    [Fact]
    public async Task Fresh_seeds_are_printed_as_a_range_that_repeats_them()
    {
        var (_, output, _) = await LamellaProcess.RunFaultsAsync("run", "--fresh", "2");
        var lines = output.Split('\n');
        var range = lines[0].Split("--seeds ")[1].Split("..").Select(ulong.Parse).ToList();
        Assert.Equal(range[0] + 1, range[1]);
        Assert.StartsWith("2 seeds, ", lines[^2]);
    }

    [Theory]
    [InlineData("run --seeds 9..1", "--seeds 1..1000")]
    [InlineData("run --fresh 0", "--fresh 1000")]
    [InlineData("run --seeds 1..2 --fresh 2", "exactly one of --seeds and --fresh")]
    [InlineData("run", "exactly one of --seeds and --fresh")]
    public async Task A_wrong_choice_of_seeds_is_refused_with_the_form_to_write(string command, string advice)
    {
        var (exit, _, errors) = await LamellaProcess.RunFaultsAsync(command.Split(' '));
        Assert.NotEqual(0, exit);
        Assert.Contains(advice, errors);
    }
}
