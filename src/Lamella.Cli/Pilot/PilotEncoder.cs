namespace Lamella.Cli;

/// <summary>Chooses how a pilot's slides are extracted. Weights that are not registered yet are added.</summary>
internal sealed class PilotEncoder(PilotRequest request, PilotFolder folder, PilotTerminal terminal)
{
    private readonly EncoderRegistry registry = new();

    /// <summary>Gives the job its contract.</summary>
    /// <exception cref="LamellaException">The encoder is unknown or invalid, or is not that of the pilot's store.</exception>
    public async Task<SlidesJob> ChooseAsync(SlidesJob job, CancellationToken cancellation)
    {
        if (request.Draft.Encoder.Length == 0)
            return job;
        if (job.Contract is not null)
            throw new LamellaException(ErrorCodes.UsageWrong, "A contract names its own encoder.", "Leave out --encoder or --contract.");

        var contract = EncoderContractVerb.CreateUsual(await FindAsync(request.Draft.Encoder, cancellation));
        if (job.ContractFile is { } stored)
        {
            if (ExtractionContract.Read(stored).Encoder == contract.Encoder)
                return job;
            throw new LamellaException(ErrorCodes.ContractMismatch, $"The pilot in '{folder.FullName}' has features of another encoder.",
                $"Give this one a folder of its own: --out {ShellWord.Quote(folder.FullName + "-2")}");
        }

        if (contract.Encoder == BuiltInEncoder.Id)
            return job;
        ContractEncoder.AddReference(contract, registry.Folder).Write(folder.Contract);
        return job with { Contract = folder.Contract };
    }

    /// <summary>Finds the encoder that the options name, with its name; null if they name none.</summary>
    /// <exception cref="LamellaException">The encoder is unknown or invalid.</exception>
    public async Task<(string Id, string Name)?> FindNamedAsync(CancellationToken cancellation)
    {
        var wanted = request.Slides.Contract is { } file ? ExtractionContract.Read(file).Encoder : request.Draft.Encoder;
        if (wanted.Length == 0)
            return null;

        var encoder = wanted == BuiltInEncoder.Id ? null : await FindAsync(wanted, cancellation);
        return encoder is null ? (BuiltInEncoder.Id, StudyExtraction.BuiltInName) : (encoder.Sha256, encoder.Name);
    }

    /// <summary>Describes a job's extraction as a protocol does, and shows it.</summary>
    public StudyExtraction Describe(SlidesJob job)
    {
        var contract = job.ContractFile is { } file ? ExtractionContract.Read(file) : ExtractionContract.Usual;
        if (contract.Encoder == BuiltInEncoder.Id)
        {
            terminal.Say("The built-in encoder reads colour and texture. For a foundation model, add --encoder with its weights "
                + "(docs/guides/researcher/encoders.md).");
            return contract.ToStudy(StudyExtraction.BuiltInDimension);
        }

        var extraction = StoreExtraction.AddEncoder(contract.ToStudy(registry.Find(contract.Encoder).Dimension), registry);
        terminal.Say($"Encoder: {extraction.DescribeEncoding()}.");
        foreach (var warning in registry.ListWarnings(contract))
            terminal.Say(warning);
        return extraction;
    }

    /// <returns>Null for the built-in encoder.</returns>
    private async Task<RegisteredEncoder?> FindAsync(string wanted, CancellationToken cancellation)
    {
        if (wanted is EncoderContractVerb.BuiltIn or StudyExtraction.BuiltInName)
            return null;
        if (!Path.Exists(wanted))
            return registry.Find(wanted);

        var hashes = EncoderImport.ListSources(wanted).Where(File.Exists).Select(file => FileDigest.Sha256(file)).ToList();
        var added = registry.List().Where(encoder => hashes.Contains(encoder.SourceSha256 ?? encoder.Sha256));
        if (added.MinBy(encoder => encoder.AddedAt) is { } registered)
            return registered;

        var published = hashes.Select(EncoderCatalogue.Recognise).FirstOrDefault(found => found is not null);
        var known = published is null ? null : KnownEncoder.Find(published.Name);
        var licence = request.Licence ?? known?.Licence ?? await terminal.AskAsync("What is the encoder's licence?", "--license TEXT");
        var choices = new EncoderChoices(null, known) { Precision = EncoderPrecision.Float32 };
        return EncoderAddVerb.Add(registry, new(wanted, licence, Name: null, choices, request.IsUnconfined), cancellation).Encoder;
    }
}
