using System.Formats.Tar;
using System.IO.Compression;

namespace Lamella.EndToEnd.Tests;

/// <summary>The folders that a release wrote, unpacked for a test. <c>record.sh</c> makes the archives.</summary>
internal sealed class ReleaseFolders : IDisposable
{
    public static readonly string[] Sites = ["north", "south"];

    private const string Extension = ".tar.gz";

    private static readonly string Archives = Path.Combine(AppContext.BaseDirectory, "Upgrades");

    private readonly TemporaryFolder folder = new();
    private readonly string writtenIn;

    /// <param name="writtenIn">The folder as the release saw it.</param>
    public ReleaseFolders(string release, string writtenIn = "/srv")
    {
        this.writtenIn = writtenIn;
        using var packed = File.OpenRead(Path.Combine(Archives, release + Extension));
        using var plain = new GZipStream(packed, CompressionMode.Decompress);
        TarFile.ExtractToDirectory(plain, folder.FullName, overwriteFiles: false);
    }

    /// <summary>Gets the name of every recorded release.</summary>
    public static TheoryData<string> All => [.. Directory.GetFiles(Archives, "*" + Extension)
        .Select(file => Path.GetFileName(file)[..^Extension.Length]).Where(name => name != EarlierFoldersTests.Archive).Order()];

    public string PathOf(params string[] parts) => folder.File(parts);

    /// <summary>Gets the hash of every file in a folder, by its relative path.</summary>
    public SortedDictionary<string, string> HashFiles(params string[] parts) => new(
        Directory.GetFiles(PathOf(parts), "*", SearchOption.AllDirectories).ToDictionary(
            file => Path.GetRelativePath(PathOf(parts), file), file => Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(file)))),
        StringComparer.Ordinal);

    /// <summary>Gets the command that made the store.</summary>
    public string[] Extraction => ["slides", "extract", PathOf("slides"), "--out", PathOf("store"), "--contract", PathOf("contract.json"),
        "--table", PathOf("owners.csv"), "--overrides", PathOf("overrides.csv"), LamellaCommand.Unconfined, "--json"];

    /// <summary>Gets the command that made the simulation.</summary>
    public string[] Simulation => ["simulate", PathOf("tiles.yaml"), "--data", folder.FullName, "--out", PathOf("simulated")];

    /// <summary>Runs coordinator and sites until a study has ended, and fetches and verifies it.</summary>
    /// <returns>The study's only run, as <c>study status --json</c> prints it.</returns>
    public async Task<JsonElement> FinishAsync(string study, string results)
    {
        Install($"127.0.0.1:{Ports.FindFree()}");
        using var coordinator = LamellaProcess.Start("coordinator", "run", PathOf("hub"));
        await coordinator.HearAsync("listens on");
        var sites = Sites.Select(s => LamellaProcess.Start("site", "run", PathOf(s))).ToList();
        try
        {
            await DeployedConsortium.DoAsync("study", "watch", study, "--at", PathOf("hub"));
            var status = JsonElement.Parse(await DeployedConsortium.DoAsync("study", "status", study, "--at", PathOf("hub"), "--json"));
            await DeployedConsortium.DoAsync("study", "fetch", study, "--at", PathOf("hub"), "--out", PathOf(results));
            await DeployedConsortium.DoAsync("ledger", "verify", PathOf(results, "ledger.txt"));
            return Assert.Single(status.GetProperty("runs").EnumerateArray());
        }
        finally
        {
            sites.ForEach(s => s.Dispose());
        }
    }

    public void Dispose() => folder.Dispose();

    /// <summary>Keys that sign in the ledger follow from their names, so that none is kept with the tests; certificates are new.</summary>
    private void Install(string address)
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
            Replace(PathOf(site, "cohorts", "all.json"), writtenIn, folder.FullName);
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
