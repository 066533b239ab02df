using System.Collections.Concurrent;
using System.Runtime.InteropServices;

namespace Lamella.Pathology;

/// <summary>
/// A site's folder of bags, one per patient. Bags are read on demand, and the first ones stay in memory up to a limit: with random access,
/// this gives more hits than evicting the least recently used. Thread-safe.
/// </summary>
internal sealed class BagStore
{
    private readonly BagStoreOptions options;
    private readonly SortedDictionary<string, string[]> filesOf;
    private readonly ConcurrentDictionary<string, FeatureBag> cache = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<(string File, FileStatus? Status), BagHeader> headers = new();
    private readonly ConcurrentStack<float[]> spare = new();
    private long cachedBytes;
    private volatile bool full;

    private BagStore(string folder, BagStoreOptions options, SortedDictionary<string, string[]> filesOf) =>
        (Folder, this.options, this.filesOf, full) = (folder, options, filesOf, options.CacheBytes <= 0);

    public string Folder { get; }

    /// <summary>Gets the patients with a bag, in ordinal order.</summary>
    public IReadOnlyCollection<string> Patients => filesOf.Keys;

    /// <summary>Opens a folder without reading any bag.</summary>
    /// <exception cref="LamellaException">The folder is missing, or slides in the table have no bag.</exception>
    public static BagStore Open(string folder, BagStoreOptions? options = null)
    {
        options ??= new BagStoreOptions();
        if (!Directory.Exists(folder))
            throw new LamellaException(ErrorCodes.FileMissing, $"The folder of bags '{folder}' does not exist.",
                new NextStep("Check 'bags' in map.yaml, or create the bags", "slides extract", "SLIDES --out STORE"));
        var bags = options.Bags.ToList();
        RequireBags(bags.Where(bag => !File.Exists(bag.File)).Select(bag => BagFiles.NameOf(bag.File)), folder, "slide");
        if (bags.Count == 0)
            bags.AddRange(BagFiles.List(folder).Select(file => new BagOfPatient(file, BagFiles.NameOf(file))));

        var files = new SortedDictionary<string, string[]>(ComposedText.Comparer);
        foreach (var patient in bags.GroupBy(bag => bag.PatientId, bag => bag.File, ComposedText.Comparer))
            files[patient.Key] = [.. patient.Distinct().OrderBy(BagFiles.NameOf, StringComparer.Ordinal)];
        return new BagStore(folder, options, files);
    }

    /// <summary>Returns true if a patient has a bag.</summary>
    public bool Contains(string patientId) => filesOf.ContainsKey(patientId);

    internal IReadOnlyList<string> GetFiles(string patientId) => filesOf[patientId];

    /// <summary>Gets whether bags have several tiles, and not one embedding for each slide.</summary>
    internal bool HasTiles() => ListReadableHeaders().Any(header => header.Count > 1);

    /// <summary>Reads the headers one by one, and skips the empty and damaged bags, which a study leaves out.</summary>
    internal IEnumerable<BagHeader> ListReadableHeaders() =>
        filesOf.Values.SelectMany(files => files).Select(file => BagSignature.Of(file, options.Reading).Header).OfType<BagHeader>();

    /// <summary>Checks that all patients have a bag, and names those without.</summary>
    public void Require(IEnumerable<string> patientIds) => RequireBags(patientIds.Where(patient => !Contains(patient)), Folder, "patient");

    /// <summary>Reads the headers of the patients' bags and returns their common contract.</summary>
    /// <exception cref="LamellaException">A bag is missing or corrupt or has no contract, or two contracts differ.</exception>
    public FeatureContract RequireOneContract(IReadOnlyCollection<string> patientIds)
    {
        Require(patientIds);
        BagHeader? first = null, named = null;
        foreach (var file in patientIds.SelectMany(patient => filesOf[patient]))
        {
            var header = ReadHeader(file);
            var contract = header.Contract ?? throw BagErrors.NotDeclared(file, header.Layout);
            first ??= header;
            if (first.Contract!.FirstDifference(contract) is { } field)
                throw BagErrors.Differs(file, field, FieldOf(contract, field),
                    $"{FieldOf(first.Contract, field)} (as in '{Path.GetFileName(first.Path)}')");
            if (header.Encoder.Length > 0 && !ForeignContract.IsSameEncoder((named ??= header).Encoder, header.Encoder))
                throw BagErrors.Differs(file, "encoder", header.Encoder, $"{named.Encoder} (as in '{Path.GetFileName(named.Path)}')");
        }

        return first?.Contract ?? throw new LamellaException(ErrorCodes.CohortEmpty, $"'{Folder}' contains no bags.",
            new NextStep("Check the path, or create the bags", "slides extract", "SLIDES --out STORE"));
    }

    /// <summary>Reads the headers of a patient's files.</summary>
    public IReadOnlyList<BagHeader> Headers(string patientId)
    {
        Require([patientId]);
        return [.. filesOf[patientId].Select(ReadHeader)];
    }

    /// <summary>Finds a patient's tiles in her files; null for compressed or float64 features. The first reading validates them.</summary>
    /// <exception cref="LamellaException">The bag is missing or corrupt.</exception>
    internal IndexedBag? TryLocateTiles(string patientId)
    {
        Require([patientId]);
        RowIndex[] slides = [.. filesOf[patientId].Select(file => BagFile.TryIndex(file, options.Reading)).OfType<RowIndex>()];
        return slides.Length == filesOf[patientId].Length
            && slides.All(slide => slides[0].Header.Contract!.FirstDifference(slide.Header.Contract!) is null)
            ? new IndexedBag(patientId, slides, options) : null;
    }

    /// <summary>Gets a patient's bag from memory or disk.</summary>
    /// <exception cref="LamellaException">The bag is missing or corrupt, or has no contract or values that are not finite.</exception>
    public FeatureBag Load(string patientId)
    {
        if (cache.TryGetValue(patientId, out var bag))
            return bag;
        bag = Read(patientId, buffer: null);
        AddToCache(bag);
        return bag;
    }

    /// <summary>
    /// Copies a patient's features into <paramref name="destination"/> (n * d). Reuses buffers for bags that are not in memory.
    /// </summary>
    /// <exception cref="LamellaException">As for <see cref="Load"/>.</exception>
    public void CopyFeatures(string patientId, Span<float> destination)
    {
        if (!full || cache.ContainsKey(patientId))
        {
            Load(patientId).Features.Span.CopyTo(destination);
            return;
        }

        spare.TryPop(out var buffer);
        ReadInto(patientId, ref buffer).Features.Span.CopyTo(destination);
        if (buffer is not null)
            spare.Push(buffer);
    }

    /// <summary>Reads a header once, and again if its file has changed.</summary>
    private BagHeader ReadHeader(string file) =>
        headers.GetOrAdd((file, FileStatus.Of(file)), _ => BagFile.ReadHeader(file, options.Reading));

    private FeatureBag ReadInto(string patientId, ref float[]? buffer)
    {
        var bag = Read(patientId, buffer);
        if (MemoryMarshal.TryGetArray(bag.Features, out var memory) && memory.Array is { } array && (buffer?.Length ?? 0) < array.Length)
            buffer = array;
        return bag;
    }

    private FeatureBag Read(string patientId, float[]? buffer)
    {
        Require([patientId]);
        var files = filesOf[patientId];
        var parts = files.Select(file =>
            (BagFiles.NameOf(file), BagFile.Read(file, options.Reading, files.Length == 1 ? buffer : null))).ToArray();
        foreach (var (_, part) in parts)
        {
            if (parts[0].Item2.Contract.FirstDifference(part.Contract) is { } field)
                throw BagErrors.Differs(files[0], field, FieldOf(parts[0].Item2.Contract, field), FieldOf(part.Contract, field));
        }

        return BagMerge.Cap(BagMerge.Join(patientId, parts), options.MaxTiles, options.Seed);
    }

    private void AddToCache(FeatureBag bag)
    {
        var bytes = bag.Features.Length * (long)sizeof(float);
        full |= Interlocked.Add(ref cachedBytes, bytes) > options.CacheBytes;
        if (full || !cache.TryAdd(bag.PatientId, bag))
            Interlocked.Add(ref cachedBytes, -bytes);
    }

    private static void RequireBags(IEnumerable<string> missing, string folder, string kind)
    {
        var names = missing.Distinct().Order(StringComparer.Ordinal).ToArray();
        if (names.Length == 0)
            return;

        var fault = $"{Readable.Counted(names.Length, $"{kind} has", $"{kind}s have")} no feature bag in '{folder}': {First(names)}.";
        throw new LamellaException(ErrorCodes.BagMissing, fault, AdviseOnMissing(folder));
    }

    private static string AdviseOnMissing(string folder)
    {
        if (BagFiles.List(folder) is not [var example, ..])
            return SlideStoreFolder.FindConversionAdvice(folder) ?? "Extract the slides: ./lamella slides extract SLIDES --out STORE";
        if (SlideStoreFolder.FindStoreOf(folder) is not null)
        {
            return "If the slides were linked by another column of ids, write that column behind 'patient:' of the table in the site's "
                + "map. Else extract the missing slides, or remove the rows from the table.";
        }

        return $"Bags there are named like '{Path.GetRelativePath(folder, example)}'. If these are names of slides, add to the map: "
            + "slides: {file: TABLE, slide: COLUMN OF SLIDES, patient: COLUMN OF PATIENTS}. Else extract the missing slides. To leave "
            + "out the patients without one, add to the protocol: requireSlides: true";
    }

    /// <summary>Lists the first names, and the number of others.</summary>
    private static string First(string[] names)
    {
        const int Named = 10;
        return string.Join(", ", names.Take(Named)) + (names.Length > Named ? $" and {names.Length - Named} more" : "");
    }

    private static object FieldOf(FeatureContract contract, string field) => field switch
    {
        "encoder" => contract.EncoderSha256,
        "um/px" => contract.MicronsPerPixel,
        "tile size" => contract.TileSize,
        "preprocessing" => $"'{contract.Preprocessing}'",
        _ => contract.Dimension,
    };
}
