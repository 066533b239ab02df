using System.Formats.Tar;
using System.IO.Compression;

namespace Lamella.EndToEnd.Tests;

/// <summary>The folders that a release wrote, unpacked for a test. <c>record.sh</c> makes the archives.</summary>
internal sealed class ReleaseFolders : IDisposable
{
    /// <summary>The release whose upgrade is tested on real processes; the others run in the test's process.</summary>
    public const string Latest = "d378ffa2";

    /// <summary>Release 0.4.0, whose private simulations promise a guarantee.</summary>
    public const string Fourth = "b0a1f23c";

    /// <summary>Release 0.2.0, whose passports have exact sums, and which draws other noise.</summary>
    public const string Second = "bd54bbb8";

    public static readonly string[] Sites = ["north", "south"];

    private const string Extension = ".tar.gz";

    private static readonly string[] First = ["dfc39075", "a509da34"];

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
    public static TheoryData<string> All => [.. ListReleases()];

    /// <summary>Gets the releases that have masks, a privacy budget and consoles: all but the two builds of 0.1.0.</summary>
    public static TheoryData<string> WithMasks => [.. ListReleases().Except(First)];

    /// <summary>Gets the releases whose drafts have a tally.</summary>
    public static TheoryData<string> WithTallies => [.. ListReleases().Except([.. First, Second])];

    public string PathOf(params string[] parts) => folder.File(parts);

    /// <summary>Gets the hash of every file in a folder, by its relative path.</summary>
    public SortedDictionary<string, string> HashFiles(params string[] parts) => new(
        Directory.GetFiles(PathOf(parts), "*", SearchOption.AllDirectories).ToDictionary(
            file => Path.GetRelativePath(PathOf(parts), file), file => Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(file)))),
        StringComparer.Ordinal);

    /// <summary>Gets the command that made the store.</summary>
    public string[] Extraction => ["slides", "extract", .. ExtractionInputs, "--out", PathOf("store"), LamellaCommand.Unconfined, "--json"];

    /// <summary>Gets the arguments of that command that say what to extract.</summary>
    public string[] ExtractionInputs =>
        [PathOf("slides"), "--contract", PathOf("contract.json"), "--table", PathOf("owners.csv"), "--overrides", PathOf("overrides.csv")];

    /// <summary>Gets the command that made the simulation.</summary>
    public string[] Simulation => ["simulate", PathOf("tiles.yaml"), "--data", folder.FullName, "--out", PathOf("simulated")];

    /// <summary>Prepares the federation of two sites for its start.</summary>
    public ReleasedFederation Install() => new(folder.FullName, writtenIn);

    /// <summary>Prepares the federation of three sites, with its masked study, for its start.</summary>
    public ReleasedFederation InstallMasked() => new(PathOf("masked"), $"{writtenIn}/masked");

    /// <summary>Prepares the federation of three sites, with its drafted studies, for its start.</summary>
    public ReleasedFederation InstallDrafted() => new(PathOf("drafted"), $"{writtenIn}/drafted");

    public void Dispose() => folder.Dispose();

    private static IEnumerable<string> ListReleases() => Directory.GetFiles(Archives, "*" + Extension)
        .Select(file => Path.GetFileName(file)[..^Extension.Length]).Where(name => name != EarlierFoldersTests.Archive).Order();
}
