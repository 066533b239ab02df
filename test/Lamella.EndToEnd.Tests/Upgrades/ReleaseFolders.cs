using System.Formats.Tar;
using System.IO.Compression;

namespace Lamella.EndToEnd.Tests;

/// <summary>The folders that a release wrote, unpacked for a test. <c>record.sh</c> makes the archives.</summary>
internal sealed class ReleaseFolders : IDisposable
{
    /// <summary>Release 0.7.0.</summary>
    public const string Latest = "a071fa70";

    /// <summary>Release 0.6.0, whose pilot lets its result choose the primary model.</summary>
    public const string Sixth = "e4f5d29d";

    /// <summary>The archive of a federation from before the first release. It has no store and no results.</summary>
    public const string Earliest = "earlier-folders";

    /// <summary>Release 0.4.0, whose private simulations promise a guarantee.</summary>
    public const string Fourth = "b0a1f23c";

    /// <summary>Release 0.2.0, whose passports have exact sums, and which draws other noise.</summary>
    public const string Second = "bd54bbb8";

    public static readonly string[] Sites = ["north", "south"];

    private const string Extension = ".tar.gz";

    private static readonly string[] First = ["dfc39075", "a509da34"];

    private static readonly string Archives = Path.Combine(AppContext.BaseDirectory, "Upgrades");

    private readonly TemporaryFolder folder = new();

    /// <summary>The folder as the release saw it.</summary>
    private readonly string writtenIn;

    public ReleaseFolders(string release)
    {
        writtenIn = release == Earliest ? "/hospital" : "/srv";
        using var packed = File.OpenRead(Path.Combine(Archives, release + Extension));
        using var plain = new GZipStream(packed, CompressionMode.Decompress);
        TarFile.ExtractToDirectory(plain, folder.FullName, overwriteFiles: false);
    }

    /// <summary>Gets the name of every recorded release.</summary>
    public static TheoryData<string> All => [.. ListReleases()];

    /// <summary>Gets the releases whose archives have a simulation of slides and fetched results, both with a retired recipe.</summary>
    public static TheoryData<string> WithRetiredResults => [.. First, Second, "7c3b2f2e", Fourth, "d378ffa2", Sixth];

    /// <summary>Gets the releases that have consoles: all but the two builds of 0.1.0.</summary>
    public static TheoryData<string> WithConsoles => [.. ListReleases().Except(First)];

    /// <summary>Gets the releases that write passports.</summary>
    public static TheoryData<string> WithPassports => [.. ListReleases().Except([First[0]])];

    /// <summary>Checks a column of predictions, within what another processor than the recording one may round.</summary>
    public static void AssertSamePredictions(string recorded, string now, Index column)
    {
        // A patient without a slide has a row with the reason, where earlier releases wrote none.
        IEnumerable<double> Read(string file) => File.ReadLines(file).Skip(1).Where(row => !row.Contains("No result: no usable slide"))
            .Select(row => double.Parse(row.Split(',')[column], CultureInfo.InvariantCulture));

        Assert.NotEmpty(Read(recorded));
        Assert.Equal(Read(recorded), Read(now), (a, b) => Math.Abs(a - b) < 1e-5);
    }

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

    /// <summary>Prepares a federation for its start.</summary>
    /// <param name="place">Its folder in the archive; empty for the archive's own.</param>
    public ReleasedFederation Install(string place) => new(PathOf(place), $"{writtenIn}/{place}".TrimEnd('/'));

    public void Dispose() => folder.Dispose();

    private static IEnumerable<string> ListReleases() => Directory.GetFiles(Archives, "*" + Extension)
        .Select(file => Path.GetFileName(file)[..^Extension.Length]).Where(name => name != Earliest).Order();
}
