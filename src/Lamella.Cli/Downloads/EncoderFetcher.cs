namespace Lamella.Cli;

/// <summary>Adds a published model by its name, from Hugging Face's cache on this computer, or else by a download.</summary>
/// <param name="said">Where the user reads what happens.</param>
internal sealed class EncoderFetcher(EncoderRegistry registry, TextWriter said)
{
    private const string Main = "main";

    /// <summary>Gets the branch, tag or commit; null for the one whose weights Lamella can verify.</summary>
    public string? Revision { get; init; }

    /// <summary>Gets the address of a mirror; null for that of the environment.</summary>
    public string? Endpoint { get; init; }

    /// <summary>Gets the folder that keeps the files; null to delete them once they are added.</summary>
    public string? Output { get; init; }

    /// <summary>Gets the encoder's name on this machine; null for that of the model.</summary>
    public string? Name { get; init; }

    public bool IsUnconfined { get; init; }

    /// <param name="model">OWNER/NAME, or the name of a known encoder.</param>
    /// <exception cref="LamellaException">The download fails, or the model is refused. What has arrived is kept.</exception>
    public async Task<EncoderAddition> FetchAsync(string model, EncoderChoices choices, CancellationToken cancellation)
    {
        var (known, repository) = Find(model);
        choices = choices with { Like = known };
        var named = EncoderCatalogue.Find(known?.Name ?? "");
        var revision = Revision ?? named?.Revision ?? Main;

        // Only Hugging Face knows the licence of another model.
        if (known is not null && Output is null && FindCached(repository, named) is { } cached)
        {
            said.WriteLine($"{repository} is taken from {cached}. Licence: {known.Licence}.");
            return Add(cached, known.Licence, choices, cancellation);
        }

        if (HuggingFaceCache.IsOffline)
        {
            var add = known is null ? "./lamella encoder add FOLDER --license TEXT" : $"./lamella encoder add FOLDER --like {known.Name}";
            throw new LamellaException(ErrorCodes.DownloadFailed, $"{repository} cannot be downloaded, because HF_HUB_OFFLINE is set.",
                $"Repeat the command after: unset HF_HUB_OFFLINE\nIf you have its weights: {add}");
        }

        using var mirror = new MirrorClient(Endpoint, said) { IsOpenToAll = named is { IsGated: false } };
        var downloader = new ModelDownloader(mirror);
        var listed = await downloader.ListAsync(repository, revision, cancellation);
        said.WriteLine($"{repository} at {listed.Commit}, {Readable.Bytes(listed.Files.Sum(file => file.Bytes))}");
        var licence = known?.Licence ?? listed.Licence;
        said.WriteLine($"Licence: {licence}. Its terms: {listed.Page}");
        if (known is null)
            said.WriteLine("Lamella does not know this model. Its configuration may be wrong, so compare the scaling with its model card.");
        if (Output is null && HuggingFaceCache.FindModel(repository, listed.Commit) is { } current && HasAll(current, listed))
            return Add(current, licence, choices, cancellation);

        var target = Output ?? Path.Combine(registry.Folder, "downloads", Path.GetFileName(repository));
        foreach (var file in listed.Files)
        {
            var sha256 = await JobProgressBar.ShowAsync($"MB of {file.Name}",
                progress => downloader.DownloadAsync(listed, file, target, progress, cancellation));
            said.WriteLine($"{sha256}  {file.Name}");
            if (file is { HasWeights: true, Sha256: null })
                said.WriteLine($"Warning: {mirror.Address.Host} states no hash of {file.Name}. Compare this one with the publisher's.");
        }

        var addition = Add(target, licence, choices, cancellation);
        if (known is null && addition.Encoder.ListWarnings().Any())
            said.WriteLine($"The download stays in {target}, so that you can repeat the command with another --name and further options.");
        else if (Output is null)
            Directory.Delete(target, recursive: true);
        return addition;
    }

    private static bool HasAll(string folder, RemoteModel model) => model.Files.All(file => File.Exists(Path.Combine(folder, file.Name)));

    private static (KnownEncoder? Known, string Repository) Find(string model)
    {
        var known = model.Contains('/')
            ? KnownEncoder.All.FirstOrDefault(other => model.Equals(other.Repository, StringComparison.OrdinalIgnoreCase))
            : KnownEncoder.Find(model);
        if (known is null)
            return (null, model);
        if (known.Repository is not null)
            return (known, known.Repository);

        throw new LamellaException(ErrorCodes.UsageWrong, $"{known.Name} can only be added as an ONNX file.",
            "Export it as docs/guides/researcher/encoders.md#other-models describes.");
    }

    /// <summary>Without a revision, the weights that Lamella can verify come first, whichever commit has them.</summary>
    private string? FindCached(string repository, NamedEncoder? named) => Revision is not null
        ? HuggingFaceCache.FindModel(repository, Revision)
        : HuggingFaceCache.FindWeights(repository, named?.WeightsSha256)
            ?? HuggingFaceCache.FindModel(repository, named?.Revision ?? Main, Main);

    private EncoderAddition Add(string folder, string licence, EncoderChoices choices, CancellationToken cancellation) =>
        EncoderSetup.Add(registry, new(folder, licence, Name, choices, IsUnconfined), cancellation);
}
