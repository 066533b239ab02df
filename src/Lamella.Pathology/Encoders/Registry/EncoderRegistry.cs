namespace Lamella.Pathology;

/// <summary>
/// The encoders of a machine: a folder with <c>{sha256}.onnx</c> and <c>{sha256}.json</c> for each. A model with weights beside it is in a
/// folder <c>{sha256}</c> with them. An encoder is added with its licence,
/// after a check by <see cref="OnnxGuard"/> and a test run. Its hash is verified whenever it is used.
/// </summary>
internal sealed class EncoderRegistry
{
    private const string RecordExtension = ".json", ImportPrefix = "adding-";
    private const int MinPrefixLength = 4, MaxNameLength = 64, MaxLicenceLength = 1000;
    private readonly string folder;
    private readonly TimeProvider time;

    /// <param name="folder">Its folder; null for <c>encoders</c> in <see cref="LamellaHome"/>. Created when needed.</param>
    /// <param name="time">The clock; null for the system's.</param>
    public EncoderRegistry(string? folder = null, TimeProvider? time = null)
    {
        this.folder = Path.GetFullPath(folder ?? LamellaHome.Encoders);
        this.time = time ?? TimeProvider.System;
    }

    public string Folder => folder;

    /// <summary>Checks an encoder, runs it once and stores a copy. A registered encoder only gets a new check of 8 bits.</summary>
    /// <param name="path">An ONNX file, published weights, or their folder.</param>
    /// <param name="licence">The licence in one line of 1 to 1,000 characters: a name, a link, or an agreement.</param>
    /// <param name="name">Name on this machine, 1 to 64 letters, digits, '.', '-', '_'; null for that of the model or the file.</param>
    /// <param name="import">Runs <see cref="EncoderImport"/> into the given folder. Its answer and its files are not trusted.</param>
    /// <exception cref="LamellaException">
    /// The file is refused, licence or name are invalid, another encoder has the name, or the encoder is registered with another licence,
    /// name or scaling.
    /// </exception>
    public EncoderAddition Add(string path, string licence, string? name, Func<string, RegisteredEncoder> import)
    {
        var words = LicenceOf(licence);
        if (name is not null && NameOf(name) != name)
            throw Usage($"Invalid encoder name: '{name}'.", $"Use 1 to {MaxNameLength} letters, digits, '.', '-' or '_', and not "
                + "only hexadecimal digits.");
        var imported = CreateImportFolder();
        try
        {
            var made = import(imported);
            return Register(made with { Licence = words, AddedAt = time.GetUtcNow() }, imported, name, DefaultName(path, made));
        }
        finally
        {
            Directory.Delete(imported, recursive: true);
            if (!Directory.EnumerateFileSystemEntries(folder).Any())
                Directory.Delete(folder);
        }
    }

    /// <summary>Gets all encoders, sorted by name, without verifying their files.</summary>
    /// <exception cref="LamellaException">A record is unreadable.</exception>
    public IReadOnlyList<RegisteredEncoder> List() => !Directory.Exists(folder)
        ? []
        : [.. Directory.EnumerateFiles(folder, "*" + RecordExtension)
            .Where(file => IsSha256(Path.GetFileNameWithoutExtension(file)))
            .Select(EncoderRecordFile.Read)
            .OrderBy(encoder => encoder.Name, StringComparer.Ordinal)];

    /// <summary>Finds an encoder's file, and how to scale pixels for it.</summary>
    /// <param name="wanted">A file, or what <see cref="Find"/> takes.</param>
    /// <param name="scaling">The scaling that was asked for; null for the registered one, or unchanged pixels for a file.</param>
    /// <exception cref="LamellaException">The encoder is unknown, or registered with another scaling.</exception>
    public (string File, InputScaling Scaling) Resolve(string wanted, InputScaling? scaling)
    {
        if (File.Exists(wanted))
            return (wanted, scaling ?? InputScaling.Raw);
        var found = Find(wanted);
        return scaling is null || scaling == found.Scaling ? (found.File, found.Scaling) : throw Usage(
            $"The encoder '{found.Name}' is registered with another scaling than --scaling.", "Leave out --scaling.");
    }

    /// <summary>Finds an encoder by its name, its SHA-256, or at least the first 4 digits of it, and verifies its file.</summary>
    /// <exception cref="LamellaException">No encoder or several match, or the file is missing or changed.</exception>
    public RegisteredEncoder Find(string wanted)
    {
        var found = FindRecord(wanted);
        RequireUnchanged(found);
        return found;
    }

    /// <summary>Finds the encoder that a contract names, also an <see cref="EarlierEncoder"/>, without verifying its files.</summary>
    /// <returns>Null if none has that hash.</returns>
    public RegisteredEncoder? FindByHash(string sha256)
    {
        var known = List();
        var earlier = known.Select(encoder => encoder.DescribeEarlier(folder)).OfType<RegisteredEncoder>();
        var found = known.Concat(earlier).Where(encoder => encoder.Sha256 == sha256).ToList();

        // An earlier encoder may also have a record of its own, which lacks the check of 8 bits.
        return found.Find(encoder => encoder.EightBits is not null) ?? found.FirstOrDefault();
    }

    /// <summary>Gets how a registered encoder did in 8 bits.</summary>
    /// <exception cref="LamellaException">It was not tried, or cannot run so.</exception>
    public static EightBitCheck RequireEightBits(RegisteredEncoder encoder) =>
        encoder.EightBits ?? throw Usage($"The encoder '{encoder.Name}' was not added for 8 bits.", GetRemedy(encoder));

    /// <summary>Lists what differs between a contract's encoder and the model as its makers use it, each as a sentence.</summary>
    public IEnumerable<string> ListWarnings(ExtractionContract contract)
    {
        if (FindByHash(contract.Encoder) is not { } encoder)
            return [];
        var warnings = encoder.ListWarnings().ToList();
        if (contract.Precision != EncoderPrecision.Float32 && encoder.EightBits is { IsUsable: false } check)
            warnings.Add($"8 bits give it a cosine of only {check.Cosine:F3} to float32, so processors begin new stores in float32");
        return warnings.Select(warning => $"Warning for the encoder '{encoder.Name}': {warning}.");
    }

    private static string GetRemedy(RegisteredEncoder encoder)
    {
        if (encoder.Blocks is null)
            return "Add a vision transformer from its published weights, or use the precision float32.";

        var like = encoder.Like is null ? "" : $" --like {encoder.Like}";
        return "Use the precision float32. Or, for a vision transformer, add its weights again, with --scaling if it was "
            + "added so; its contracts stay valid: ./lamella encoder add WEIGHTS "
            + $"--license {ShellWord.Quote(encoder.Licence)} --input-size {encoder.InputSide}{like}";
    }

    private RegisteredEncoder FindRecord(string wanted)
    {
        if (FindByHash(wanted) is { } exact)
            return exact;

        var known = List();
        var found = known.Where(encoder => encoder.Name == wanted).ToArray();
        if (found.Length == 0)
            found = [.. known.Where(encoder => encoder.Name.Equals(wanted, StringComparison.OrdinalIgnoreCase))];
        if (found.Length == 0 && EncoderCatalogue.Find(wanted) is { } named)
            found = [.. known.Where(encoder => encoder.Like == named.Name || named.IsPublishedFile(encoder.SourceSha256))];
        if (found.Length == 0 && wanted.Length >= MinPrefixLength)
            found = [.. known.Where(encoder => encoder.Sha256.StartsWith(wanted, StringComparison.OrdinalIgnoreCase))];
        if (found.Length != 1)
        {
            throw new LamellaException(
                ErrorCodes.EncoderUnknown,
                found.Length == 0 ? $"The encoder '{wanted}' is not registered." : $"'{wanted}' matches {found.Length} encoders.",
                "To list all encoders: ./lamella encoder list. To add one: ./lamella encoder add FILE --license TEXT");
        }

        return found[0];
    }

    /// <summary>Gets the path of an encoder's ONNX file.</summary>
    internal static string GetFile(string folder, RegisteredEncoder encoder) =>
        Path.Combine(folder, encoder.WeightFiles is null ? "" : encoder.Sha256, encoder.FileNames.First());

    /// <summary>Creates a folder on the registry's disk, and deletes what a killed command left a day ago or more.</summary>
    private string CreateImportFolder()
    {
        DurableFile.CreateFolder(folder);
        foreach (var left in new DirectoryInfo(folder).GetDirectories(ImportPrefix + "*")
            .Where(other => other.LastWriteTimeUtc < time.GetUtcNow().AddDays(-1)))
            left.Delete(recursive: true);
        return Directory.CreateDirectory(Path.Combine(folder, ImportPrefix + RandomNumberGenerator.GetHexString(12, true))).FullName;
    }

    /// <summary>Moves the files into the registry, also to restore those of an encoder that is already registered.</summary>
    private EncoderAddition Register(RegisteredEncoder made, string imported, string? name, string defaultName)
    {
        var earlier = made.DescribeEarlier(folder);
        var importedEarlier = Path.Combine(imported, EarlierEncoder.FolderName);
        RequireWritten(made, imported);
        if (earlier is not null)
            RequireWritten(earlier, importedEarlier);

        var known = List();
        var there = known.FirstOrDefault(other => other.Sha256 == made.Sha256);
        var added = there ?? made with { Name = name ?? defaultName, File = GetFile(folder, made) };
        if (there is not null)
            RequireSame(there, made, name);
        else if (known.FirstOrDefault(other => other.Name == added.Name) is { } taken)
            throw Usage($"The name '{added.Name}' is already used by the encoder {Readable.Hash(taken.Sha256)}.", "Choose another --name.");
        MoveFiles(made, imported, OnnxWeights.FolderOf(added.File));
        if (earlier is not null)
        {
            MoveFiles(earlier, importedEarlier, OnnxWeights.FolderOf(earlier.File));
            added = added with { Earlier = made.Earlier };
        }

        // An earlier check may be of an earlier arithmetic.
        added = added with { EightBits = made.EightBits ?? added.EightBits };

        // Equal weights can come from several files, and the published one verifies them.
        if (EncoderCatalogue.Recognise(made.SourceSha256) is not null)
            added = added with { SourceSha256 = made.SourceSha256 };

        // Write the record last, because it registers the encoder.
        if (added != there)
            EncoderRecordFile.Write(RecordOf(added), added);
        if (there is null)
            return new EncoderAddition(added, WasThere: false);
        return new EncoderAddition(added, WasThere: true)
        {
            GainedEightBits = there.EightBits is null && added.EightBits is not null,
            WasVerified = added.SourceSha256 != there.SourceSha256,
            GainedEarlier = added.Earlier != there.Earlier,
        };
    }

    /// <summary>Checks that an import has written ordinary files with the hash that it states.</summary>
    private static void RequireWritten(RegisteredEncoder made, string imported)
    {
        bool IsWritten(string file) =>
            OnnxWeights.IsPlain(file) && new FileInfo(Path.Combine(imported, file)) is { Exists: true, LinkTarget: null, Length: > 0 };
        if (!IsSha256(made.Sha256) || new DirectoryInfo(imported).LinkTarget is not null || !made.FileNames.All(IsWritten))
            throw new LamellaException(ErrorCodes.EncoderRefused, "The encoder's files were not written.", "Try again.");
        RequireUnchanged(made with { File = Path.Combine(imported, made.FileNames.First()) });
    }

    private static void MoveFiles(RegisteredEncoder made, string imported, string target)
    {
        DurableFile.CreateFolder(target);
        foreach (var file in made.FileNames)
            File.Move(Path.Combine(imported, file), Path.Combine(target, file), overwrite: true);
    }

    private string RecordOf(RegisteredEncoder encoder) => Path.Combine(folder, encoder.Sha256 + RecordExtension);

    /// <summary>Published weights all have the same file name, so they are called like their model or their folder.</summary>
    private static string DefaultName(string path, RegisteredEncoder made) => NameOf(
        made is { Blocks: not null, Like: { } like } ? like.ToLowerInvariant()
        : Directory.Exists(path) ? new DirectoryInfo(path).Name
        : PublishedFiles.Choose([path]).Length > 0 ? new FileInfo(path).Directory!.Name : Path.GetFileNameWithoutExtension(path));

    private static void RequireUnchanged(RegisteredEncoder encoder)
    {
        var files = (encoder.WeightFiles ?? []).Select(name => Path.Combine(OnnxWeights.FolderOf(encoder.File), name))
            .Prepend(encoder.File);
        if (files.FirstOrDefault(file => !File.Exists(file)) is { } missing)
            throw new LamellaException(ErrorCodes.FileMissing, $"A file of the encoder '{encoder.Name}' is "
                + $"missing: {missing}.", "Add the encoder again from its source.");
        if (EncoderDigest.Create(FileDigest.Sha256(encoder.File), encoder.File, encoder.WeightFiles ?? []) != encoder.Sha256)
            throw new LamellaException(ErrorCodes.EncoderRefused, $"The file of the encoder '{encoder.Name}' has been "
                + $"changed: {encoder.File}.", "Find out who changed it, then add the encoder again from its source.");
    }

    private void RequireSame(RegisteredEncoder there, RegisteredEncoder made, string? name)
    {
        var differs = there.Licence != made.Licence ? "licence" : there.Scaling != made.Scaling ? "scaling"
            : name is not null && name != there.Name ? "name" : made.Like is not null && made.Like != there.Like ? "model (--like)" : null;
        if (differs is not null)
            throw Usage($"The encoder '{there.Name}' ({Readable.Hash(there.Sha256)}) is already "
                + $"registered with another {differs}.", $"Use the registered {differs}, or delete {RecordOf(there)} first.");
    }

    private static string LicenceOf(string licence)
    {
        var words = licence.Trim();
        return words.Length is > 0 and <= MaxLicenceLength && !words.Any(char.IsControl)
            ? words
            : throw Usage("The encoder's licence is missing or invalid.", $"Add --license with one line of 1 to {MaxLicenceLength} "
                + "characters. Example: --license 'CC-BY-NC 4.0, agreed by the institute on 2 May'");
    }

    /// <summary>Derives a valid name. Hexadecimal digits alone could be confused with a SHA-256.</summary>
    private static string NameOf(string text)
    {
        var name = string.Concat(text.Take(MaxNameLength).Select(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '-' or '_' ? c : '-'));
        return name.Length == 0 || name.All(char.IsAsciiHexDigit) ? "encoder-" + name[..Math.Min(12, name.Length)] : name;
    }

    private static bool IsSha256(string text) => text.Length == 64 && text.All(char.IsAsciiHexDigitLower);

    private static LamellaException Usage(string fault, string remedy) => new(ErrorCodes.UsageWrong, fault, remedy);
}
