namespace Lamella.EndToEnd.Tests;

/// <summary>The commands in the last release's guides work with this program. <c>eng/guides.sh</c> types those of its tutorials.</summary>
[Trait("Tier", "long")]
public sealed class ReleasedCommandTests : FolderTests
{
    private static readonly string Manual = Path.Combine(SharedData.RepositoryRoot, "test/Lamella.EndToEnd.Tests/Upgrades/manual");

    [Fact(Explicit = true)]
    public async Task Those_for_one_computer_run()
    {
        var (exit, output, errors) = await LamellaProcess.RunAsAsync([Path.Combine(Manual, "follow.sh"), Folder]);

        Assert.True(exit == 0, output + errors);
    }

    [Fact]
    public void All_are_understood()
    {
        var commands = File.ReadAllLines(Path.Combine(Manual, "guides.txt")).Select(line => line.Split("./lamella ", 2)[1]).ToList();

        Assert.NotEmpty(commands);
        Assert.All(commands, command => Assert.Empty(Cli.Commands.All().Parse(command).Errors));
    }
}
