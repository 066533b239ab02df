using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Xunit;

namespace Lamella.Testing;

/// <summary>A real archive in a process of its own: Orthanc with its DICOMweb plugin, or rclone's S3 server.</summary>
internal sealed class ArchiveServer : IDisposable
{
    private const string Orthanc = "/usr/sbin/Orthanc", Plugin = "/usr/share/orthanc/plugins/libOrthancDicomWeb.so", Key = "test";

    private readonly Process process;

    private ArchiveServer(int port, string program, params string[] arguments)
    {
        Port = port;
        process = Process.Start(new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true, RedirectStandardError = true })!;
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
    }

    public int Port { get; }

    /// <summary>Gets an rclone that can serve S3, which Debian 12's cannot.</summary>
    private static string Rclone => field ??=
        new[] { Path.Combine(SharedData.RepositoryRoot, "artifacts", "tools", "rclone", "bin", "rclone"), "/usr/bin/rclone" }
            .FirstOrDefault(program => ProgramRun.Of(program, ["serve", "s3", "--help"]).Text.Contains("--auth-key"))
        ?? throw new SkipTestException("rclone 1.65 or newer is absent");

    /// <summary>Starts Orthanc with all files of a folder. It refuses requests that do not come from loopback.</summary>
    public static async Task<ArchiveServer> StartOrthancAsync(string state, string slides)
    {
        if (!File.Exists(Orthanc) || !File.Exists(Plugin))
            throw new SkipTestException("the packages orthanc and orthanc-dicomweb are absent");
        var (port, settings) = (Ports.FindFree(), Path.Combine(Directory.CreateDirectory(state).FullName, "orthanc.json"));
        await File.WriteAllTextAsync(settings, $$"""
            {"StorageDirectory": "{{state}}", "IndexDirectory": "{{state}}", "HttpPort": {{port}}, "Plugins": ["{{Plugin}}"],
             "RemoteAccessAllowed": false, "DicomServerEnabled": false, "SyncStorageArea": false, "DicomWeb": {"Enable": true} }
            """);
        return await new ArchiveServer(port, Orthanc, settings).FillAsync(Directory.GetFiles(slides, "*", SearchOption.AllDirectories));
    }

    /// <summary>Starts an S3 server whose buckets are the folders in a folder.</summary>
    public static Task<ArchiveServer> StartS3Async(string folder)
    {
        var port = Ports.FindFree();
        return new ArchiveServer(port, Rclone, "serve", "s3", folder, "--config=", $"--addr=127.0.0.1:{port}", $"--auth-key={Key},{Key}")
            .FillAsync([]);
    }

    /// <summary>Gets a policy's part that names Orthanc as <c>pacs</c>.</summary>
    public static string NameOrthanc(int port) => $"archives:\n  pacs:\n    dicomweb: http://127.0.0.1:{port}/dicom-web\n";

    /// <summary>Gets a policy's part that names a bucket as <c>pacs</c>. This rclone leaves all retries to Lamella.</summary>
    public static string NameBucket(int port, string bucket) => NameCommand("/usr/bin/env", "-i", Rclone, "copy", $":s3:{bucket}/{{id}}",
        "{folder}", "--config=", "--s3-provider=Rclone", $"--s3-endpoint=http://127.0.0.1:{port}", "--s3-region=test",
        "--s3-env-auth=false", $"--s3-access-key-id={Key}", $"--s3-secret-access-key={Key}", "--retries=1", "--low-level-retries=1");

    /// <summary>Gets a policy's part that names a command as <c>pacs</c>.</summary>
    public static string NameCommand(params string[] words) => $"archives:\n  pacs:\n    command: {JsonSerializer.Serialize(words)}\n";

    /// <summary>Replaces a series in Orthanc with corrected files.</summary>
    public async Task ReplaceAsync(string seriesUid, params string[] files)
    {
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        using var uid = new StringContent(seriesUid);
        using var found = await http.PostAsync($"http://127.0.0.1:{Port}/tools/lookup", uid);
        var path = JsonElement.Parse(await found.Content.ReadAsStringAsync())[0].GetProperty("Path");
        using var deleted = await http.DeleteAsync($"http://127.0.0.1:{Port}{path}");
        deleted.EnsureSuccessStatusCode();
        await FillAsync(files);
    }

    public void Dispose()
    {
        process.Kill();
        process.WaitForExit();
        process.Dispose();
    }

    private async Task<ArchiveServer> FillAsync(string[] instances)
    {
        try
        {
            await Eventually.HoldsAsync(IsListening);
            using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
            foreach (var file in instances)
            {
                using var content = new ByteArrayContent(await File.ReadAllBytesAsync(file));
                using var reply = await http.PostAsync($"http://127.0.0.1:{Port}/instances", content);
                reply.EnsureSuccessStatusCode();
            }

            return this;
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    private bool IsListening()
    {
        Assert.False(process.HasExited);
        using var client = new TcpClient();
        try
        {
            client.Connect(IPAddress.Loopback, Port);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
