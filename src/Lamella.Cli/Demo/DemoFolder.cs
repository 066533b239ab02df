namespace Lamella.Cli;

/// <summary>
/// The demo's folder: the study, the hospitals' data, the results, and, while the demo runs, the coordinator's and sites' folders.
/// </summary>
internal sealed class DemoFolder
{
    private const string ProtocolResource = "demo.yaml";

    private DemoFolder(string folder) => FullName = folder;

    /// <summary>Gets the path of the folder.</summary>
    public string FullName { get; }

    /// <summary>Gets the path of the study protocol.</summary>
    public string Protocol => Path.Combine(FullName, "study.yaml");

    /// <summary>Gets the path of a copy of the hospitals' policy.</summary>
    public string Policy => Path.Combine(FullName, "policy.yaml");

    /// <summary>Gets the folder with one data folder for each hospital.</summary>
    public string Data => Path.Combine(FullName, "data");

    /// <summary>
    /// Gets the folder of coordinator and sites with their keys. It exists only while the demo runs or after an interruption.
    /// </summary>
    public string Hosts => Path.Combine(FullName, "hosts");

    /// <summary>Gets the folder of the results if the demo simulates its study.</summary>
    public string Simulated => Path.Combine(FullName, "results");

    /// <summary>Gets the folder of the sites' egress logs.</summary>
    public string Egress => Path.Combine(FullName, "egress");

    /// <summary>Gets the folder of the page that shows what the models look at.</summary>
    public string Cases => Path.Combine(FullName, "cases");

    /// <summary>Gets the folder of the hospitals' dossiers.</summary>
    public string Dossiers => Path.Combine(FullName, "dossiers");

    /// <summary>Gets the folder of the processes' logs.</summary>
    public string Logs => Path.Combine(FullName, "logs");

    /// <summary>Opens an empty folder or that of an earlier demo, which it recognises by an unchanged protocol.</summary>
    /// <exception cref="LamellaException">The folder contains other files.</exception>
    public static DemoFolder Open(string path, string? protocol = null)
    {
        var folder = new DemoFolder(Path.GetFullPath(path));
        if (File.Exists(path))
            throw new LamellaException(ErrorCodes.OutputNotEmpty, $"{path} is a file.", "Choose a folder with --out.");
        var text = protocol ?? ReadDraft();
        var isBegun = File.Exists(folder.Protocol) && File.ReadAllText(folder.Protocol) == text;
        if (!isBegun && Directory.Exists(path) && Directory.EnumerateFileSystemEntries(path).Any())
            throw new LamellaException(ErrorCodes.OutputNotEmpty, $"{path} contains other files; nothing was changed.",
                "Choose an empty folder with --out.");
        Directory.CreateDirectory(path);
        if (!isBegun)
            DurableFile.ReplaceText(folder.Protocol, text);
        Directory.CreateDirectory(folder.Logs);
        DurableFile.ReplaceText(folder.Policy, DefaultPolicy.CreateText("127.0.0.1:*", DemoFederation.Agreement));
        return folder;
    }

    /// <summary>Gets the folder with the results of one of the study's models.</summary>
    public string ResultsOf(string model) => Path.Combine(FullName, StudyFiles.ByModelName, model);

    public StudyProtocol ReadProtocol() => ProtocolReader.ReadOrThrow(Protocol, []);

    /// <summary>Reads the demo's protocol: what <c>study new</c> drafts for its hospitals.</summary>
    private static string ReadDraft() => Read(ProtocolResource);

    /// <summary>Writes the protocol of the study that waits for approval, and returns its path.</summary>
    public string WriteWaitingStudy()
    {
        var path = Path.Combine(FullName, "waiting.yaml");
        DurableFile.ReplaceText(path, Read("demo-waiting.yaml"));
        return path;
    }

    private static string Read(string resource)
    {
        using var stream = typeof(DemoFolder).Assembly.GetManifestResourceStream(resource)!;
        return new StreamReader(stream).ReadToEnd();
    }
}
