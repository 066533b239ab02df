using System.Runtime.Versioning;

namespace Lamella.EndToEnd.Tests;

/// <summary>
/// Coordinator and site started in a folder that somebody else has filled, with an environment that somebody else has set.
/// </summary>
[SupportedOSPlatform("linux")]
public sealed class ForeignFolderTests : FolderTests
{
    private const string Settings = """{"Urls": "http://127.0.0.1:0", "Kestrel": {"Endpoints": {"Extra": """
        + """{"Url": "http://127.0.0.1:0"}}}}""";

    [Fact]
    [Trait("Tier", "long")]
    public async Task A_settings_file_in_the_current_folder_and_variables_open_no_port()
    {
        await File.WriteAllTextAsync(PathOf("appsettings.json"), Settings);
        await File.WriteAllTextAsync(PathOf("appsettings.Production.json"), Settings);
        string[] hostile =
        [
            "env", "--chdir=" + Folder, "ASPNETCORE_URLS=http://127.0.0.1:0", "DOTNET_URLS=http://127.0.0.1:0",
            "URLS=http://127.0.0.1:0", "ASPNETCORE_HTTP_PORTS=0",
            "Kestrel__Endpoints__More__Url=http://127.0.0.1:0", "ASPNETCORE_Kestrel__Endpoints__Most__Url=http://127.0.0.1:0",
        ];
        using var coordinator = await StartCoordinatorAsync(hostile);
        Assert.Equal([$"{port}"], ListeningPorts(coordinator.Id));
        using var site = await StartSiteAsync(hostile);
        Assert.Empty(ListeningPorts(site.Id));
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task Started_at_the_root_of_the_file_system_they_watch_next_to_nothing()
    {
        const int Few = 10;
        string[] atRoot = ["env", "--chdir=/"];
        using var coordinator = await StartCoordinatorAsync(atRoot);
        using var site = await StartSiteAsync(atRoot);
        Assert.InRange(Watches(coordinator.Id), 0, Few);
        Assert.InRange(Watches(site.Id), 0, Few);
    }

    private readonly int port = Ports.FindFree();

    private async Task<LamellaProcess> StartCoordinatorAsync(string[] through)
    {
        await DeployedConsortium.DoAsync("coordinator", "init", PathOf("hub"), "--federation", "test", "--address",
            $"127.0.0.1:{port}", "--listen", $"127.0.0.1:{port}");
        var coordinator = LamellaProcess.StartAs(through, ["coordinator", "run", PathOf("hub")]);
        await coordinator.HearAsync("listens on");
        return coordinator;
    }

    private async Task<LamellaProcess> StartSiteAsync(string[] through)
    {
        await File.WriteAllTextAsync(PathOf("code"), (await DeployedConsortium.DoAsync("coordinator", "invite", PathOf("hub"),
            "alder")).Split('\n')[0]);
        await DeployedConsortium.DoAsync("site", "join", PathOf("alder"), "--code-file", PathOf("code"));
        var site = LamellaProcess.StartAs(through, ["site", "run", PathOf("alder")]);
        await site.HearAsync("started and connects");
        return site;
    }

    /// <summary>TCP ports on which a process listens.</summary>
    private static List<string> ListeningPorts(int process)
    {
        const string Listening = "0A";
        var sockets = new DirectoryInfo($"/proc/{process}/fd").EnumerateFileSystemInfos().Select(f => f.LinkTarget).OfType<string>()
            .ToHashSet();
        return
        [
            .. new[] { "tcp", "tcp6" }.SelectMany(kind => File.ReadLines($"/proc/{process}/net/{kind}").Skip(1))
                .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
                .Where(fields => fields[3] == Listening && sockets.Contains($"socket:[{fields[9]}]"))
                .Select(fields => int.Parse(fields[1].Split(':')[1], NumberStyles.HexNumber, CultureInfo.InvariantCulture).ToString()),
        ];
    }

    private static int Watches(int process) =>
        Directory.EnumerateFiles($"/proc/{process}/fdinfo")
            .Sum(f => File.ReadLines(f).Count(line => line.StartsWith("inotify ", StringComparison.Ordinal)));
}
