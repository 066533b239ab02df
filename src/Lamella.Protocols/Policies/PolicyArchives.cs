using System.Text.RegularExpressions;

namespace Lamella.Protocols;

/// <summary>Reads the part of a policy that names archives of slides.</summary>
internal static partial class PolicyArchives
{
    private const string Key = "archives";

    private static readonly string[] Secrets = ["tokenFile", "passwordFile"], WebKeys = [.. Secrets, "match", "authorityFile", "proxy"];
    private static readonly TextSchema FullPath = new(@"^(/|[A-Za-z]:\\)", "a file's full path");
    private static readonly TextSchema Address = new(@"^https?://[^\s@?#]+$", "an http or https address without password or query");

    public static Field Field { get; } = new(Key, new DictionarySchema(new GroupSchema(
        new("dicomweb", Address, "Address of a DICOMweb service, without /studies."),
        new("match", new ChoiceSchema(SlideArchive.Accession, SlideArchive.StudyUid, SlideArchive.StudyId, SlideArchive.SeriesUid,
            SlideArchive.Barcode), "What the table lists. Default: UIDs of studies or series, and accession numbers."),
        new("tokenFile", FullPath, "File with a bearer token. It is read for each request, so another program can renew it."),
        new("passwordFile", FullPath, "File with user:password. Passwords and tokens need https, except on loopback."),
        new("authorityFile", FullPath, "PEM file of the authority that signed the archive's certificate."),
        new("proxy", Address, "Proxy on the way to the archive. HTTPS_PROXY is ignored."),
        new("command", new ListSchema(SharedSchemas.Text, min: 2), "Program and arguments that copy the slides of {id} into {folder}."),
        new("atOnce", new IntegerSchema(1, 16), "Maximum number of fetched slides on disk. Default: 4."),
        new("maxBytes", new IntegerSchema(1_000, 1_000_000_000_000), "Maximum size of a fetched slide. Default: 20 GB.")),
        "archives by name"),
        "Archives that slides may be fetched from.");

    /// <summary>Reads the archives of a policy, or of a file that has only this part.</summary>
    /// <exception cref="LamellaException">The file is missing or invalid.</exception>
    public static ImmutableArray<SlideArchive> Read(string path)
    {
        var text = SourceFile.ReadText(path, "policy", ErrorCodes.PolicyInvalid);
        var faults = new FaultList();
        if (DocumentReader.Read(text, path, faults) is not { Entries: [{ Key: Key }] } root)
            return PolicyReader.ParseOrThrow(text, path).Archives;
        new GroupSchema(Field).Check(root, "", faults);
        Check(root, faults);
        return faults.Count == 0 ? Build(root) : throw SourceFile.Invalid(ErrorCodes.PolicyInvalid, path, faults.Sorted());
    }

    /// <summary>Finds an archive by its name or address.</summary>
    /// <exception cref="LamellaException">The policy is missing or invalid, or does not name the archive.</exception>
    public static SlideArchive Require(string path, string name)
    {
        var archives = Read(path);
        return archives.FirstOrDefault(archive => archive.Name == name || archive.Address == name.TrimEnd('/'))
            ?? throw new LamellaException(ErrorCodes.PolicyRefused, $"The policy '{path}' does not name this archive.",
                $"Add it under '{Key}' (docs/guides/administrator/archive.md)"
                    + (archives.IsEmpty ? "." : $", or choose one of: {string.Join(", ", archives.Select(archive => archive.Name))}."));
    }

    /// <summary>Checks what the schema cannot.</summary>
    public static void Check(DocumentNode root, FaultList faults)
    {
        foreach (var entry in faults.Touches(Key) ? [] : root[Key]?.Entries ?? [])
        {
            foreach (var (problem, remedy) in ListProblems(entry.Key, entry.Value))
                faults.Add(entry.Line, DocumentPath.Join(Key, entry.Key), problem, remedy);
        }
    }

    public static ImmutableArray<SlideArchive> Build(DocumentNode root) =>
        [.. (root[Key]?.Entries ?? []).Select(entry => Build(new SlideArchive(entry.Key), entry.Value))];

    private static SlideArchive Build(SlideArchive defaults, DocumentNode node) => defaults with
    {
        Address = node["dicomweb"]?.Text?.TrimEnd('/'),
        Match = node["match"]?.Text,
        TokenFile = node["tokenFile"]?.Text,
        PasswordFile = node["passwordFile"]?.Text,
        AuthorityFile = node["authorityFile"]?.Text,
        Proxy = node["proxy"]?.Text,
        Command = [.. node["command"]?.Texts ?? []],
        AtOnce = (int)(node["atOnce"]?.Integer ?? defaults.AtOnce),
        MaxBytes = node["maxBytes"]?.Integer ?? defaults.MaxBytes,
    };

    private static IEnumerable<(string Problem, string Remedy)> ListProblems(string name, DocumentNode node)
    {
        if (!SiteId.IsValid(name))
            yield return ("The archive's name is invalid.", "Use lower-case letters, digits and hyphens.");
        if (node["dicomweb"] is null == node["command"] is null)
            yield return ("An archive needs either 'dicomweb' or 'command'.", "Write exactly one of them.");
        var secrets = Secrets.Count(key => node[key] is not null);
        if (secrets > 1)
            yield return ("The archive has a token and a password.", "Remove one of them.");
        foreach (var key in new[] { "dicomweb", "proxy" }.Where(key => node[key] is not null))
        {
            if (!Uri.TryCreate(node[key]!.Text, UriKind.Absolute, out var address))
                yield return ($"The address in '{key}' is invalid.", "Check its host and port.");
            else if (key == "dicomweb" && secrets > 0 && address is { Scheme: "http", IsLoopback: false })
                yield return ("The token or password would cross the network unencrypted.", "Use the archive's https address.");
        }

        if (node["command"]?.Texts.ToList() is not [var program, .. var words])
            yield break;
        foreach (var key in WebKeys.Where(key => node[key] is not null))
            yield return ($"'{key}' has no effect on a command.", "Remove it.");
        if (!Path.IsPathRooted(program))
            yield return ("The command must start with a program's full path.", "Write it like /usr/bin/rclone.");
        if (!words.Exists(word => word.Contains(SlideArchive.IdMark)))
            yield return ("No argument of the command contains {id}.", "Add it in quotes: \"{id}\".");
        var afterShell = words.Prepend(program).SkipWhile(word => !Shell().IsMatch(word)).Skip(1);
        if (afterShell.SkipWhile(word => !ScriptOption().IsMatch(word)).FirstOrDefault(word => !word.StartsWith('-')) is { } script
            && script.Contains(SlideArchive.IdMark))
            yield return ("A shell would interpret {id}.", "Put the commands into a script, and give it \"{id}\" as an argument.");
    }

    [GeneratedRegex("(^|/)(a|ba|da|k|z|c|tc|fi|pw)?sh$")]
    private static partial Regex Shell();

    [GeneratedRegex("^-[a-z]*c[a-z]*$", RegexOptions.IgnoreCase)]
    private static partial Regex ScriptOption();
}
