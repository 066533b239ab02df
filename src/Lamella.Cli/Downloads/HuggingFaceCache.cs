namespace Lamella.Cli;

/// <summary>Finds the token and the models that the tools of huggingface.co have stored for the user. It changes nothing there.</summary>
internal static class HuggingFaceCache
{
    private const string Snapshots = "snapshots";

    private static string Home
    {
        get
        {
            var user = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);
            var cache = ReadVariable("XDG_CACHE_HOME") ?? Path.Combine(user, ".cache");
            return ReadVariable("HF_HOME") ?? Path.Combine(cache, "huggingface");
        }
    }

    /// <summary>Gets whether the user has told these tools to send no request.</summary>
    public static bool IsOffline => IsSet("HF_HUB_OFFLINE");

    /// <summary>Gets the token of <c>HF_TOKEN</c>, or else the one that <c>hf auth login</c> has stored; null if none is sent.</summary>
    public static string? FindToken() => IsSet("HF_HUB_DISABLE_IMPLICIT_TOKEN")
        ? null
        : ReadVariable("HF_TOKEN") ?? ReadFile(ReadVariable("HF_TOKEN_PATH") ?? Path.Combine(Home, "token"));

    /// <summary>Finds the folder with a model's weights; null if the cache has none of these revisions.</summary>
    /// <param name="revisions">Branches, tags or commits, the preferred one first.</param>
    public static string? FindModel(string repository, params IEnumerable<string> revisions) =>
        revisions.SelectMany(revision => ListFolders(repository).Select(model => FindSnapshot(model, revision)))
            .FirstOrDefault(found => found is not null);

    /// <summary>Finds the folder of any commit that has a file of weights. The cache names such a file by its SHA-256.</summary>
    public static string? FindWeights(string repository, string? sha256) =>
        (from model in ListFolders(repository)
         let snapshots = new DirectoryInfo(Path.Combine(model, Snapshots))
         from snapshot in snapshots.Exists ? snapshots.GetDirectories() : []
         where snapshot.GetFiles().Any(file => file.LinkTarget is { } blob && Path.GetFileName(blob) == sha256)
         select FindSnapshot(model, snapshot.Name)).FirstOrDefault(found => found is not null);

    /// <summary>Gets the folder with the weights if a path is that of a model in the cache; otherwise the path itself.</summary>
    public static string Enter(string path)
    {
        var snapshots = new DirectoryInfo(Path.Combine(path, Snapshots));
        if (!snapshots.Exists)
            return path;

        var commits = snapshots.GetDirectories().OrderByDescending(snapshot => snapshot.LastWriteTimeUtc).Select(snapshot => snapshot.Name);
        return commits.Prepend("main").Select(revision => FindSnapshot(path, revision)).FirstOrDefault(found => found is not null) ?? path;
    }

    /// <summary>Gets the name of the model of which a folder is a snapshot; null for any other path.</summary>
    public static string? NameOf(string path)
    {
        var above = new DirectoryInfo(path).Parent;
        return above is { Name: Snapshots, Parent: { } model } ? model.Name.Split("--")[^1] : null;
    }

    /// <summary>Hugging Face ignores the letter case of a name, and the cache keeps each spelling that was asked for.</summary>
    private static string[] ListFolders(string repository)
    {
        var cache = ReadVariable("HF_HUB_CACHE") ?? ReadVariable("HUGGINGFACE_HUB_CACHE") ?? Path.Combine(Home, "hub");
        var anyCase = new EnumerationOptions { MatchCasing = MatchCasing.CaseInsensitive };
        return Directory.Exists(cache) ? Directory.GetDirectories(cache, $"models--{repository.Replace("/", "--")}", anyCase) : [];
    }

    private static bool IsSet(string name) => ReadVariable(name)?.ToUpperInvariant() is "1" or "ON" or "YES" or "TRUE";

    private static string? FindSnapshot(string model, string revision)
    {
        var commit = ReadFile(Path.Combine(model, "refs", revision)) ?? revision;
        var snapshot = new DirectoryInfo(Path.GetFullPath(Path.Combine(model, Snapshots, commit)));
        if (!snapshot.Exists)
            return null;

        // The files are links, whose targets a person may have deleted.
        var present = snapshot.GetFiles().Where(file => (file.ResolveLinkTarget(returnFinalTarget: true) ?? file).Exists);
        return EncoderImport.ChooseFiles([.. present.Select(file => file.Name)]).Count > 0 ? snapshot.FullName : null;
    }

    private static string? ReadFile(string file) => File.Exists(file) ? Trim(File.ReadAllText(file)) : null;

    private static string? ReadVariable(string name) => Trim(Environment.GetEnvironmentVariable(name));

    private static string? Trim(string? text) => string.IsNullOrWhiteSpace(text) ? null : text.Trim();
}
