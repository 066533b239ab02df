using System.Text.Json.Nodes;

namespace Lamella.EndToEnd.Tests;

/// <summary>A coordinator and its sites in the folders that a release wrote, running under this program.</summary>
internal sealed class ReleasedFederation : IAsyncDisposable
{
    private readonly string folder;
    private readonly Stack<IAsyncDisposable> hosts = [];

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

    /// <summary>Gets or sets the sites' data folder; null for none.</summary>
    public string? Data { get; set; }

    public string PathOf(params string[] parts) => Path.Combine([folder, .. parts]);

    /// <summary>Starts coordinator and sites in the test's process, with their workers.</summary>
    /// <param name="hear">Hears every event of the ledger, those of the release included.</param>
    public async Task StartAsync(Action<LedgerEvent, FederationState>? hear = null)
    {
        hosts.Push(await RunningCoordinator.StartAsync(CoordinatorFolder.Open(Coordinator), hear: hear));
        foreach (var site in Sites)
            hosts.Push(await SiteProgram.StartAsync(new SiteFolder(PathOf(site)), TimeProvider.System, new InProcessExecutor(), Data));
    }

    /// <summary>Reads the coordinator's ledger, before its start.</summary>
    public FederationState ReadLedger()
    {
        using var ledger = LedgerSource.Open(CoordinatorFolder.Open(Coordinator).Ledger);
        return LedgerAudit.Run(ledger).State;
    }

    /// <summary>Waits until every site has the whole ledger, and nothing left to send.</summary>
    public Task AwaitSitesAsync() => Eventually.HoldsAsync(async () =>
    {
        using var coordinator = CoordinatorVerb.CreateClient(Coordinator);
        var entries = (await coordinator.GetFederationAsync(default)).Entries;
        foreach (var site in Sites)
        {
            using var client = SiteVerb.Ask(PathOf(site));
            if (await client.GetSiteAsync(default) is not { IsConnected: true, Unsent: 0 } status || status.Entries < entries)
                return false;
        }

        return true;
    });

    /// <summary>Checks that results have the model in which the study ended under the release.</summary>
    /// <remarks>Another processor than the recording one may round differently.</remarks>
    public void AssertModelOfRelease(string results)
    {
        Assert.Equal(ReadModel(PathOf("fetched")), ReadModel(PathOf(results)), (a, b) => Math.Abs(a - b) < 1e-5);

        static float[] ReadModel(string results)
        {
            var protocol = ResultsProtocol.Read(results);
            var path = ResultsModels.FileOf(results, ArmNames.Federated, protocol.Strategies[0].Name, protocol.Seeds[0]);
            using var file = File.OpenRead(path);
            return Safetensors.Read(file, UpdateLayout.ShapeOf(protocol).Finished, "The model");
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var host in hosts)
            await host.DisposeAsync();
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
