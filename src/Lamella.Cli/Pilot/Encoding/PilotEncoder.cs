namespace Lamella.Cli;

/// <summary>Finds the encoder that a pilot's option or a person names. One that is not registered yet is downloaded or added.</summary>
internal sealed class PilotEncoder(PilotRequest request, PilotTerminal terminal)
{
    private readonly EncoderRegistry registry = new();

    /// <summary>Finds the encoder that the options name, with its name; null if they name none.</summary>
    /// <exception cref="LamellaException">The encoder is unknown or invalid.</exception>
    public async Task<(string Id, string Name)?> FindNamedAsync(CancellationToken cancellation)
    {
        var wanted = request.Slides.Contract is { } file ? ExtractionContract.Read(file).Encoder : request.Draft.Encoder;
        if (wanted.Length == 0)
            return null;

        var encoder = await FindAsync(wanted, cancellation);
        return encoder is null ? (BuiltInEncoder.Id, StudyExtraction.BuiltInName) : (encoder.Sha256, encoder.Name);
    }

    /// <summary>Finds a published model among the registered encoders; null if it is not there.</summary>
    public RegisteredEncoder? FindRegistered(NamedEncoder named) =>
        registry.List().Where(encoder => encoder.Like == named.Name).MinBy(encoder => encoder.AddedAt);

    /// <param name="wanted">A path, a name on this machine, or the name of a published model.</param>
    /// <returns>Null for the built-in encoder.</returns>
    /// <exception cref="LamellaException">The encoder is unknown or invalid, or its download fails.</exception>
    public async Task<RegisteredEncoder?> FindAsync(string wanted, CancellationToken cancellation)
    {
        if (EncoderSetup.IsBuiltIn(wanted))
            return null;
        if (Path.Exists(wanted))
            return await AddAsync(HuggingFaceCache.Enter(wanted), cancellation);
        var isRegistered = registry.List().Any(encoder => encoder.Name.Equals(wanted, StringComparison.OrdinalIgnoreCase));
        if (isRegistered || EncoderCatalogue.Find(wanted) is not { } named)
            return FindOwn(wanted);
        if (FindRegistered(named) is { } registered)
            return registry.Find(registered.Sha256);

        var fetcher = new EncoderFetcher(registry, terminal.Output) { IsUnconfined = request.IsUnconfined };
        var addition = await fetcher.FetchAsync(named.Name, new EncoderChoices(null, null), cancellation);
        return addition.Encoder;
    }

    private RegisteredEncoder FindOwn(string wanted)
    {
        try
        {
            return registry.Find(wanted);
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.EncoderUnknown)
        {
            var own = registry.List().Select(encoder => encoder.Name).ToList();
            var names = string.Join(", ", own.Append(KnownEncoder.Names));
            var suggestion = Spelling.Suggest(wanted, EncoderCatalogue.All.Select(named => named.Name).Concat(own));
            throw new LamellaException(fault.Code, fault.Fault + suggestion, $"Give the path of its weights, or one of: {names}.");
        }
    }

    private async Task<RegisteredEncoder> AddAsync(string path, CancellationToken cancellation)
    {
        var hashes = EncoderImport.ListSources(path).Where(File.Exists).Select(file => FileDigest.Sha256(file)).ToList();
        var added = registry.List().Where(encoder => hashes.Contains(encoder.SourceSha256 ?? encoder.Sha256));
        if (added.MinBy(encoder => encoder.AddedAt) is { } registered)
            return registered;

        var published = hashes.Select(EncoderCatalogue.Recognise).FirstOrDefault(found => found is not null);
        var known = published is null ? null : KnownEncoder.Find(published.Name);
        var licence = request.Licence ?? known?.Licence ?? await terminal.AskAsync("What is the encoder's licence?", "--license TEXT");
        var choices = new EncoderChoices(null, known);
        try
        {
            return EncoderSetup.Add(registry, new(path, licence, Name: null, choices, request.IsUnconfined), cancellation).Encoder;
        }
        catch (LamellaException fault) when (fault.Remedy.Contains(" --", StringComparison.Ordinal))
        {
            var command = $"{CommandName.Current} encoder add {ShellWord.Quote(path)} --license {ShellWord.Quote(licence)}";
            throw new LamellaException(fault.Code, fault.Fault,
                $"{fault.Remedy}\nThese are options of: {command}\nThen give --encoder the name that this prints.", fault);
        }
    }
}
