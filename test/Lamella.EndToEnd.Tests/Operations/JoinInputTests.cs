namespace Lamella.EndToEnd.Tests;

/// <summary>
/// Secrets of joining come from standard input or a file, and only with a warning from a command's words, which others can read.
/// </summary>
public sealed class JoinInputTests : FolderTests
{
    [Fact]
    [Trait("Tier", "long")]
    public async Task Code_and_words_are_read_from_standard_input_and_a_code_in_the_command_gets_a_warning()
    {
        var (hub, site, input) = (PathOf("hub"), PathOf("alder"), PathOf("input"));
        string[] fed = ["sh", "-c", $"exec \"$@\" < '{input}'", "sh"];
        var address = $"127.0.0.1:{Ports.FindFree()}";
        await DeployedConsortium.DoAsync("coordinator", "init", hub, "--federation", "test", "--address", address, "--listen", address);
        using var coordinator = LamellaProcess.Start("coordinator", "run", hub);
        await coordinator.HearAsync("listens on");
        var code = (await DeployedConsortium.DoAsync("coordinator", "invite", hub, "alder")).Split('\n')[0];

        var other = (await DeployedConsortium.DoAsync("coordinator", "invite", hub, "birch")).Split('\n')[0];
        var (exit, output, told) = await LamellaCommand.RunAsync("site", "join", PathOf("birch"), "--code", other);
        Assert.Equal(0, exit);
        Assert.StartsWith("birch has joined.", output);
        Assert.StartsWith("Warning: other users of this machine can read", told);

        await File.WriteAllTextAsync(input, code + "\n");
        var joined = await LamellaProcess.RunAsAsync(["env", "HTTPS_PROXY=http://proxy.invalid", .. fed], "site", "join", site);
        Assert.True(joined.Exit == 0, joined.Errors);
        Assert.Contains("The site ignores HTTPS_PROXY", joined.Errors);
        await File.WriteAllTextAsync(input, joined.Output.Split('\n').First(line => line.StartsWith("  ", StringComparison.Ordinal)));
        var admitted = await LamellaProcess.RunAsAsync(fed, "coordinator", "admit", hub, "alder");
        Assert.True(admitted.Exit == 0, admitted.Errors);

        // To join again is the same: the code from a file that is there, and six words that admit the site.
        foreach (var verb in new[] { "join", "rejoin" })
            Assert.StartsWith(ErrorCodes.FileMissing,
                (await LamellaCommand.RunAsync("site", verb, site, "--code-file", PathOf("none"))).Errors);
        await File.WriteAllTextAsync(input, (await DeployedConsortium.DoAsync("coordinator", "invite", hub, "alder", "--replace")).Split(
            '\n')[0]);
        var again = await DeployedConsortium.DoAsync("site", "rejoin", site, "--code-file", input);
        Assert.Contains("coordinator admit FOLDER alder", again);
        await DeployedConsortium.DoAsync(["coordinator", "admit", hub, "alder",
            .. again.Split('\n').First(line => line.StartsWith("  ", StringComparison.Ordinal)).Trim().Split(' ')]);
    }
}
