using System.Runtime.Versioning;

namespace Lamella.EndToEnd.Tests;

/// <summary>Where a site's key may be, with the real program.</summary>
[UnsupportedOSPlatform("windows")]
public sealed class SiteKeyTests : FolderTests
{
    [Fact]
    [Trait("Tier", "long")]
    public async Task A_key_that_comes_as_a_credential_joins_and_runs_and_is_never_written()
    {
        await using var hub = await StartCoordinatorAsync();
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        Directory.CreateDirectory(PathOf("credentials"));
        await File.WriteAllTextAsync(PathOf("credentials", SiteKeyFile.Credential), key.ExportECPrivateKeyPem());
        string[] service = ["env", "CREDENTIALS_DIRECTORY=" + PathOf("credentials")];
        var (exit, words, errors) = await LamellaProcess.RunAsAsync(service, "site", "join", PathOf("alpha"), "--code-file",
            await CodeAsync("alpha"));
        Assert.True(exit == 0, errors);
        Assert.Contains("alpha has joined", words);
        var six = words.Split('\n').First(line => line.StartsWith("  ", StringComparison.Ordinal)).Trim();
        Assert.Equal(0, (await LamellaCommand.RunAsync(["coordinator", "admit", PathOf("hub"), "alpha", .. six.Split(' ')])).Exit);
        Assert.False(File.Exists(PathOf("alpha", "identity", "key.pem")));
        var secret = Convert.ToBase64String(key.ExportECPrivateKey())[..40];
        Assert.DoesNotContain(Directory.EnumerateFiles(PathOf("alpha"), "*", SearchOption.AllDirectories),
            f => File.ReadAllText(f).Contains(secret));

        using (var site = LamellaProcess.StartAs(service, ["site", "run", PathOf("alpha")]))
        {
            await site.HearAsync("Connected to the coordinator");
            Assert.Equal(0, await site.EndAsync());
        }

        // Without it the site does not run; what has left is looked at without a key.
        var (without, _, told) = await LamellaCommand.RunAsync("site", "run", PathOf("alpha"));
        Assert.Equal(1, without);
        Assert.StartsWith(ErrorCodes.IdentityUnusable, told);
        Assert.Contains(SiteKeyFile.Credential, told);
        Assert.Equal(0, (await LamellaCommand.RunAsync("site", "egress", "verify", PathOf("alpha"))).Exit);
    }

    [Theory]
    [InlineData(UnixFileMode.GroupRead)]
    [InlineData(UnixFileMode.OtherRead)]
    [InlineData(UnixFileMode.GroupWrite)]
    public async Task A_key_that_others_may_read_or_change_is_refused(UnixFileMode others)
    {
        await using var hub = await StartCoordinatorAsync();
        var (exit, _, errors) = await LamellaCommand.RunAsync("site", "join", PathOf("alpha"), "--code-file",
            await CodeAsync("alpha"));
        Assert.True(exit == 0, errors);
        var key = PathOf("alpha", "identity", "key.pem");
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(key));
        File.SetUnixFileMode(key, File.GetUnixFileMode(key) | others);
        foreach (var verb in (string[][])[["run", PathOf("alpha")],
            ["join", PathOf("alpha"), "--code-file", await CodeAsync("alpha")]])
        {
            var (refused, _, told) = await LamellaCommand.RunAsync(["site", .. verb]);
            Assert.Equal(1, refused);
            Assert.StartsWith(ErrorCodes.KeyExposed, told);
        }
    }

    private async Task<RunningCoordinator> StartCoordinatorAsync()
    {
        var port = Ports.FindFree();
        var (exit, _, errors) = await LamellaCommand.RunAsync("coordinator", "init", PathOf("hub"), "--federation", "test",
            "--address", $"127.0.0.1:{port}", "--listen", $"127.0.0.1:{port}");
        Assert.True(exit == 0, errors);
        return await RunningCoordinator.StartAsync(CoordinatorFolder.Open(PathOf("hub")));
    }

    /// <summary>A file with a join code.</summary>
    private async Task<string> CodeAsync(string site)
    {
        await File.WriteAllTextAsync(PathOf("code"),
            (await LamellaCommand.RunAsync("coordinator", "invite", PathOf("hub"), site, "--replace")).Output.Split('\n')[0]);
        return PathOf("code");
    }
}
