using Microsoft.Extensions.Logging;

namespace Lamella.Coordinator;

/// <summary>
/// Keeps the encoders that researchers have shared, and passes their weights on to the hospitals of a question or study. An encoder is
/// announced first, and can be chosen once its files have arrived.
/// </summary>
internal sealed class SharedEncoders(CoordinatorFolder folder, ILogger<SharedEncoders> log) : IDisposable
{
    private const string RecordName = "extraction.json";

    private readonly SemaphoreSlim receiving = new(1);

    /// <summary>Lists the encoders that a question can choose; of several with one name, the one that was shared last.</summary>
    public List<StudyExtraction> List() => [.. ReadAll()
        .Where(shared => ListMissing(shared.Weights!).Count == 0)
        .DistinctBy(shared => shared.Encoder, StringComparer.OrdinalIgnoreCase)];

    /// <summary>Adds the shared weights to a question that names its encoder only by the hash, as a pilot does.</summary>
    public StudyQuestion AddWeights(StudyQuestion question)
    {
        if (question.Extraction is not { Weights: null } own)
            return question;
        if (List().Find(other => other.EncoderSha256 == own.EncoderSha256) is not { } shared)
            return question;

        var extraction = own with { Encoder = shared.Encoder, Licence = shared.Licence, Weights = shared.Weights };
        return question with { Encoder = shared.Encoder, Extraction = extraction };
    }

    /// <summary>Stores the description of an encoder.</summary>
    /// <returns>The files that the researcher has yet to send.</returns>
    /// <exception cref="LamellaException">It is invalid.</exception>
    public List<WeightsFile> Announce(StudyExtraction shared, string account)
    {
        if (ExtractionSchema.FindFault(shared) is { } fault)
            throw new LamellaException(ErrorCodes.EncoderRefused, $"The encoder was refused. {fault}", "Correct it, and share it again.");
        if (shared.Weights is not { } weights)
            throw new LamellaException(ErrorCodes.EncoderRefused, "The encoder names no weights.", "Add the key 'weights'.");
        var place = Locate(weights);
        place.DeleteDamaged();
        DurableFile.ReplaceText(Path.Combine(place.FullName, RecordName), ProtocolEncoding.EncodeText(shared));
        log.EncoderShared(shared.Encoder, account);
        return ListMissing(weights);
    }

    /// <summary>Stores a file of the encoder that was announced last with it. A wrong file deletes that encoder.</summary>
    /// <exception cref="LamellaException">No encoder lacks the file, or the content is another.</exception>
    public async Task ReceiveAsync(string sha256, Stream content, CancellationToken cancellation)
    {
        await receiving.WaitAsync(cancellation);
        try
        {
            var (place, file) = FindAwaited(sha256);
            try
            {
                await place.ReceiveAsync(file, content, cancellation);
            }
            catch (LamellaException)
            {
                place.Delete();
                throw;
            }
        }
        finally
        {
            receiving.Release();
        }
    }

    /// <summary>Checks that hospitals can get the encoder of a new question or study, and that it is described as it was shared.</summary>
    /// <exception cref="LamellaException">The extraction is invalid or was edited, or its weights are missing.</exception>
    public void RequireShared(StudyExtraction? extraction)
    {
        if (extraction is null)
            return;
        RequireWeights(extraction);
        var faults = ReadAll().Where(shared => shared.EncoderSha256 == extraction.EncoderSha256)
            .Select(shared => FindEdit(extraction, shared)).ToList();
        if (faults.Count > 0 && !faults.Contains(null))
        {
            throw new LamellaException(ErrorCodes.ProtocolInvalid, $"The key 'extraction' contradicts its encoder. {faults[0]}",
                "Restore these lines. For another encoder, share it and ask again: ./lamella encoder share --help");
        }
    }

    /// <summary>Opens a file of weights for a site; null unless a question or study that names the site has it.</summary>
    /// <exception cref="LamellaException">The file is missing.</exception>
    public Stream? Open(FederationState state, SiteId site, string sha256)
    {
        var asked = state.Questions.Values.Select(entry => entry.Question)
            .Where(question => question.Names(site)).Select(question => question.Extraction);
        var proposed = state.Studies.Values.Select(entry => entry.Protocol)
            .Where(protocol => protocol.Sites.Any(named => named.Id == site)).Select(protocol => protocol.Inputs.Bags?.Extraction);
        foreach (var extraction in asked.Concat(proposed))
        {
            if (extraction?.Weights is not { Travels: true } weights)
                continue;
            if (weights.Files.FirstOrDefault(named => named.Sha256 == sha256) is not { } file)
                continue;
            RequireWeights(extraction);
            return File.OpenRead(Locate(weights).PathOf(file));
        }

        return null;
    }

    public void Dispose() => receiving.Dispose();

    private static string? FindEdit(StudyExtraction stated, StudyExtraction shared)
    {
        if (stated.Weights is not null && (stated.Encoder != shared.Encoder || stated.Licence != shared.Licence))
            return $"These weights were shared as {shared.Encoder}, with the licence '{shared.Licence}'.";

        // Every hospital would fail to reproduce reference features that were made with other settings.
        var hasItsReference = stated.ReferenceFeatures is not null && stated.ReferenceFeatures == shared.ReferenceFeatures;
        if (hasItsReference && (stated.TileSize != shared.TileSize || stated.Scaling != shared.Scaling))
            return $"Its reference features are those of tileSize {shared.TileSize} and scaling {shared.Scaling}.";
        return null;
    }

    private void RequireWeights(StudyExtraction extraction)
    {
        if (ExtractionSchema.FindFault(extraction) is { } fault)
            throw new LamellaException(ErrorCodes.ProtocolInvalid, fault, "Correct the key 'extraction'.");
        if (extraction.Weights is { } weights && ListMissing(weights).Count > 0)
            throw new LamellaException(ErrorCodes.RequestRefused, $"The coordinator lacks the weights of the encoder {extraction.Encoder}.",
                "The researcher must share them: ./lamella encoder share --help");
    }

    private WeightsFolder Locate(EncoderWeights weights) => new(folder.Encoders, weights);

    private List<WeightsFile> ListMissing(EncoderWeights weights) => weights.Travels ? Locate(weights).ListMissing() : [];

    private (WeightsFolder Place, WeightsFile File) FindAwaited(string sha256)
    {
        foreach (var weights in ReadAll().Select(shared => shared.Weights!))
        {
            if (ListMissing(weights).Find(missing => missing.Sha256 == sha256) is { } file)
                return (Locate(weights), file);
        }

        throw new LamellaException(ErrorCodes.RequestRefused, "No encoder waits for this file.", "Share the encoder again.");
    }

    /// <summary>Reads all announced encoders, the newest first.</summary>
    private IEnumerable<StudyExtraction> ReadAll()
    {
        if (!Directory.Exists(folder.Encoders))
            return [];
        return Directory.GetFiles(folder.Encoders, RecordName, SearchOption.AllDirectories)
            .OrderByDescending(File.GetLastWriteTimeUtc)
            .Select(file => ProtocolEncoding.DecodeExactly<StudyExtraction>(File.ReadAllText(file)))
            .OfType<StudyExtraction>();
    }
}
