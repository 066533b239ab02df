using System.Text.Json.Nodes;

namespace Lamella.EndToEnd.Tests;

/// <summary>A coordinator and its sites in the folders that a release wrote, running under this program.</summary>
internal sealed class ReleasedFederation : IAsyncDisposable
{
    private readonly string folder;
    private readonly Stack<IAsyncDisposable> hosts = [];
    private readonly Stack<LamellaProcess> processes = [];

    /// <param name="folder">Contains the coordinator's folder <c>hub</c>, and one for each site.</param>
    /// <param name="writtenIn">That folder as the release saw it.</param>
    public ReleasedFederation(string folder, string writtenIn)
    {
        this.folder = folder;
        Sites = [.. Directory.GetDirectories(folder).Where(site => Directory.Exists(Path.Combine(site, "identity")))
            .Select(site => Path.GetFileName(site)).Order(StringComparer.Ordinal)];
        Install($"127.0.0.1:{Ports.FindFree()}", writtenIn);
    }

    public ImmutableArray<string> Sites { get; }

    public string Coordinator => PathOf("hub");

    public string PathOf(params string[] parts) => Path.Combine([folder, .. parts]);

    /// <summary>Starts coordinator and sites in the test's process, with their workers.</summary>
    /// <param name="hear">Hears every event of the ledger, those of the release included.</param>
    public async Task StartAsync(Action<LedgerEvent, FederationState>? hear = null)
    {
        hosts.Push(await RunningCoordinator.StartAsync(CoordinatorFolder.Open(Coordinator), hear: hear));
        foreach (var site in Sites)
            hosts.Push(await SiteProgram.StartAsync(new SiteFolder(PathOf(site)), TimeProvider.System, new InProcessExecutor()));
    }

    /// <summary>Starts coordinator and sites as processes of their own.</summary>
    public async Task StartProcessesAsync()
    {
        processes.Push(LamellaProcess.Start("coordinator", "run", Coordinator));
        await processes.Peek().HearAsync("listens on");
        foreach (var site in Sites)
            processes.Push(LamellaProcess.Start("site", "run", PathOf(site)));
    }

    /// <summary>Waits until a study has ended, and fetches and verifies it.</summary>
    /// <returns>The study's only run, as <c>study status --json</c> prints it.</returns>
    public async Task<JsonElement> FinishAsync(string study, string results)
    {
        await DeployedConsortium.DoAsync("study", "watch", study, "--at", Coordinator);
        var status = JsonElement.Parse(await DeployedConsortium.DoAsync("study", "status", study, "--at", Coordinator, "--json"));
        await DeployedConsortium.DoAsync("study", "fetch", study, "--at", Coordinator, "--out", PathOf(results));
        await DeployedConsortium.DoAsync("ledger", "verify", PathOf(results, "ledger.txt"));
        return Assert.Single(status.GetProperty("runs").EnumerateArray());
    }

    /// <summary>Checks that results have the model in which the study ended under the release.</summary>
    /// <param name="tolerance">By default, what another processor than the recording one may round differently.</param>
    public void AssertModelOfRelease(string results, double tolerance = 1e-5)
    {
        Assert.Equal(ReadModel(PathOf("fetched")), ReadModel(PathOf(results)), (a, b) => Math.Abs(a - b) < tolerance);

        static float[] ReadModel(string results)
        {
            using var file = File.OpenRead(Assert.Single(Directory.GetFiles(Path.Combine(results, "models"), "federated-*.safetensors")));
            return Safetensors.Read(file, UpdateLayout.ShapeOf(ResultsProtocol.Read(results)).Finished, "The model");
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var host in hosts)
            await host.DisposeAsync();
        foreach (var process in processes)
            process.Dispose();
    }

    /// <summary>An upgrade leaves a mask record in its place on the disk, but an unpacked one would count as a restored backup.</summary>
    private static void AdoptMaskRecord(string path)
    {
        var record = JsonNode.Parse(File.ReadAllText(path))!;
        using (var file = File.OpenHandle(path))
            record["identity"] = FileStatus.GetIdentity(file);
        File.WriteAllText(path, record.ToJsonString());
    }

    /// <summary>Keys that sign in the ledger follow from their names, so that none is kept with the tests; certificates are new.</summary>
    private void Install(string address, string writtenIn)
    {
        var now = TimeProvider.System.GetUtcNow();
        using var authority = CertificateAuthority.Create("test", now);
        using var port = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var signer = KeyOf("coordinator");
        File.WriteAllText(PathOf("hub", "authority.pem"), authority.ExportCertificate());
        Private(PathOf("hub", "authority.key.pem"), authority.ExportKey());
        Private(PathOf("hub", "port.key.pem"), port.ExportPkcs8PrivateKeyPem());
        Private(PathOf("hub", "ledger.key.pem"), signer.ExportPkcs8PrivateKeyPem());
        Replace(PathOf("hub", "coordinator.json"), "127.0.0.1:17443", address);
        Replace(PathOf("hub", "coordinator.json"), "0.0.0.0:17443", address);
        foreach (var site in Sites)
        {
            using var key = KeyOf(site);
            using var certificate = authority.IssueSite(SigningRequest.Make(key, site), new SiteId(site), now, TimeSpan.FromDays(90));
            var identity = PathOf(site, "identity");
            Private(Path.Combine(identity, "key.pem"), key.ExportPkcs8PrivateKeyPem());
            using var kept = SiteIdentity.Save(identity, key, certificate, authority.Certificate, address,
                File.ReadAllText(Path.Combine(identity, "ledger-key")));
            Replace(PathOf(site, "cohorts", "all.json"), writtenIn, folder);
            Replace(PathOf(site, SiteFolder.PolicyName), "127.0.0.1:17443", address);
            foreach (var record in Directory.GetFiles(PathOf(site, "studies"), "*.masks"))
                AdoptMaskRecord(record);
        }
    }

    private static ECDsa KeyOf(string name)
    {
        // The order of the curve P-256.
        var order = new System.Numerics.BigInteger(
            Convert.FromHexString("FFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551"), isUnsigned: true, isBigEndian: true);
        var number = new System.Numerics.BigInteger(SHA256.HashData(Encoding.UTF8.GetBytes("lamella test key " + name)), isUnsigned: true,
            isBigEndian: true) % order;
        var secret = number.ToByteArray(isUnsigned: true, isBigEndian: true);
        return ECDsa.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = [.. new byte[32 - secret.Length], .. secret] });
    }

    private static void Private(string path, string text)
    {
        File.WriteAllText(path, text);
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite);
    }

    private static void Replace(string path, string old, string text) => File.WriteAllText(path, File.ReadAllText(path).Replace(old, text));
}
