namespace Lamella.Simulation;

/// <summary>A study with the location of its sites' data.</summary>
/// <example>
/// <code>
/// var study = Study.Load("study.yaml", dataFolder: "data");
/// var results = await Simulation.RunAsync(study, new SimulationOptions { Output = "out" });
/// </code>
/// </example>
public sealed class Study
{
    /// <summary>Name of the folder in results with the sites' random draws. Only a demonstration has them all.</summary>
    public const string DrawsName = "draws";

    private Study(StudyProtocol protocol, string file, ImmutableSortedDictionary<SiteId, SiteSource> sites)
    {
        Protocol = protocol;
        File = file;
        Sites = sites;
        ProtocolSha256 = ProtocolEncoding.Hash(protocol);
        ModelFiles = StartFiles.Find(file, protocol);
    }

    public StudyProtocol Protocol { get; }

    /// <summary>Gets the hash of its canonical bytes.</summary>
    public string ProtocolSha256 { get; }

    /// <summary>Gets the file of the protocol.</summary>
    public string File { get; }

    /// <summary>Gets every site's map and folder, in site-id order.</summary>
    internal ImmutableSortedDictionary<SiteId, SiteSource> Sites { get; }

    /// <summary>Gets the files of the model that the study starts from (<see cref="StartFiles"/>); empty if weights are drawn.</summary>
    public ImmutableArray<string> ModelFiles { get; }

    /// <summary>Gets the sites that train, in site-id order.</summary>
    public ImmutableArray<SiteId> TrainingSites => [.. Protocol.Sites.Where(s => s.Role == SiteRole.Train).Select(s => s.Id).Order()];

    /// <inheritdoc cref="ProtocolReading.Begun"/>
    internal IReadOnlyList<StudyProtocol> Begun { get; private init; } = [];

    /// <summary>Reads protocol and maps; <see cref="SiteMapLocator"/> finds the maps.</summary>
    /// <param name="protocolFile">The protocol, YAML or JSON.</param>
    /// <param name="overrides"><c>key=value</c> pairs that replace parts of the protocol.</param>
    public static Study Load(string protocolFile, string dataFolder, IReadOnlyList<string>? overrides = null)
    {
        var reading = ProtocolReader.ReadFile(protocolFile, overrides, mayBeFinished: true);
        return Locate(ProtocolReader.Require(reading, protocolFile), protocolFile, dataFolder, reading.Begun);
    }

    /// <summary>Checks a protocol that a program has built as one in a file is checked, and reads the maps.</summary>
    /// <param name="dataFolder">Has a folder for each site, with its <c>map.yaml</c>.</param>
    /// <exception cref="LamellaException">The protocol or a map is invalid.</exception>
    public static Study Create(StudyProtocol protocol, string dataFolder) =>
        Locate(Check(protocol), Path.Combine(dataFolder, ProtocolYaml.FileName), dataFolder);

    /// <summary>Gets a study on the same data with a changed protocol, which may have fewer sites.</summary>
    /// <exception cref="LamellaException">The changed protocol is invalid, or names a further site.</exception>
    public Study With(Func<StudyProtocol, StudyProtocol> change)
    {
        var changed = Check(change(Protocol));
        foreach (var site in changed.Sites)
            FindSite(site.Id.Value);
        return With(changed);
    }

    /// <summary>Reads a protocol back from its text, which has everything but the code of strategies.</summary>
    private static StudyProtocol Check(StudyProtocol built)
    {
        var complete = DefaultSettings.Apply(built);
        var read = ProtocolReader.ParseOrThrow(ProtocolYaml.Write(complete, complete.Seeds), "the program's protocol");
        var own = complete.Plan.Methods.Select(m => m.Custom).ToList();
        return read with { Strategies = [.. read.Strategies.Select(s => own.Find(custom => custom?.Name == s.Name) ?? s)] };
    }

    private static Study Locate(StudyProtocol protocol, string protocolFile, string dataFolder, IReadOnlyList<StudyProtocol>? begun = null)
    {
        if (!Directory.Exists(dataFolder))
            throw new LamellaException(ErrorCodes.FileMissing, $"The data folder {dataFolder} does not exist.", "Choose it with --data.");
        var trained = TrainedSlidesFile.Read(protocolFile, protocol);
        var sites = ImmutableSortedDictionary.CreateBuilder<SiteId, SiteSource>();
        foreach (var site in protocol.Sites)
        {
            var (mapFile, folder) = SiteMapLocator.Find(protocolFile, protocol.Study, site.Id, dataFolder);
            sites[site.Id] = new SiteSource(MapReader.ReadOrThrow(mapFile), mapFile, folder) { Trained = trained };
        }

        return new Study(protocol, protocolFile, sites.ToImmutable()) { Begun = begun ?? [] };
    }

    /// <summary>Loads the study of an output folder, with the sites' random draws if the folder has them.</summary>
    /// <param name="results">The output folder.</param>
    /// <exception cref="LamellaException">As for <see cref="Load"/>.</exception>
    public static Study LoadResults(string results, string dataFolder)
    {
        var (protocol, file) = (ResultsProtocol.Read(results), Path.Combine(results, ProtocolYaml.FileName));
        try
        {
            var study = Locate(protocol, file, dataFolder);
            var draws = Path.Combine(results, DrawsName);
            return Directory.Exists(draws) ? study.WithDrawsOf(draws) : study;
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.FileMissing && Directory.Exists(dataFolder)
            && !System.IO.File.Exists(file))
        {
            throw new LamellaException(fault.Code, fault.Fault, "The first release did not copy maps to the results. Repeat 'simulate': "
                + "it adds them, and keeps the present report in the folder 'earlier'.", fault);
        }
    }

    /// <summary>Finds a site by the name that a person gives.</summary>
    /// <exception cref="LamellaException">The study has no such site.</exception>
    public SiteId FindSite(string name) => Sites.Keys.Where(s => s.Value == name).Cast<SiteId?>().FirstOrDefault()
        ?? throw new LamellaException(ErrorCodes.UsageWrong, $"The study has no site '{name}'.",
            $"Choose one with --site: {string.Join(", ", Sites.Keys)}.");

    /// <summary>Reads the sums that scaled the inputs of the given model; null if the study has none.</summary>
    internal ColumnSums? ReadScaling()
    {
        if (Protocol.Start?.Scaling is null)
            return null;
        using var file = System.IO.File.OpenRead(ModelFiles[^1]);
        return ColumnSums.Read(file, Protocol, ModelFiles[^1]);
    }

    /// <summary>Gets the study as an output folder has begun it, so that today's defaults do not make it another study.</summary>
    internal Study AsBegunIn(string output)
    {
        var hash = OutputFolder.ReadProtocolHash(output);
        return Begun.FirstOrDefault(begun => ProtocolEncoding.Hash(begun) == hash) is { } earlier ? With(earlier) : this;
    }

    /// <summary>Gets the study with the slides that an output folder has begun with, whatever today's rules say of them.</summary>
    internal Study WithSlidesOf(string output) => new(Protocol, File,
        Sites.ToImmutableSortedDictionary(site => site.Key, site => site.Value with { Begun = SimulatedRosters.Read(output, site.Key) }));

    /// <summary>Gets each model as a study of its own; they share the sites' cohorts and open bags.</summary>
    internal IEnumerable<Study> EachModel()
    {
        var shared = Shared().Sites;
        return Protocol.EachModel().Select(model => new Study(model, File, shared));
    }

    /// <inheritdoc cref="SiteSource.Shared"/>
    internal Study Shared() => new(Protocol, File, Sites.ToImmutableSortedDictionary(site => site.Key, site => site.Value.Shared()));

    /// <summary>Gets a study on the same data with another protocol, which may have fewer sites.</summary>
    internal Study With(StudyProtocol protocol) =>
        new(protocol, File, Sites.Where(s => protocol.Sites.Any(p => p.Id == s.Key)).ToImmutableSortedDictionary());

    /// <summary>
    /// Gets the study with the random draws and released sums of real sites, which reproduces their models exactly. For demonstrations
    /// and tests that have all folders.
    /// </summary>
    /// <exception cref="LamellaException">A site has no secret for this study.</exception>
    public Study WithDrawsOf(string sitesFolder) => new(Protocol, File, Sites.ToImmutableSortedDictionary(s => s.Key, s =>
        {
            var folder = Path.Combine(sitesFolder, s.Key.Value);
            var secret = StudySecrets.FileOf(Path.Combine(folder, SiteFolder.StudiesName), ProtocolSha256);
            return System.IO.File.Exists(secret)
                ? s.Value with { Secret = System.IO.File.ReadAllBytes(secret), RealSite = folder }
                : throw new LamellaException(ErrorCodes.FileMissing,
                    $"Site {s.Key} has not yet worked on this study: '{secret}' is missing.",
                    "Choose the folder that contains the sites' folders, after they have worked on the study.");
        }))
    { Begun = Begun };
}
