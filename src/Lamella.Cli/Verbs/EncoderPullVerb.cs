namespace Lamella.Cli;

/// <summary><c>encoder pull NAME</c>: downloads published weights on a researcher's machine, and adds them.</summary>
internal static class EncoderPullVerb
{
    /// <param name="folder">The registry's folder; null for the one in <c>LAMELLA_HOME</c>.</param>
    public static Command Create(string? folder)
    {
        var model = new Argument<string>("model")
        {
            Description = "OWNER/NAME on huggingface.co, or one of: "
                + $"{string.Join(", ", KnownEncoder.All.Where(known => known.Repository is not null).Select(known => known.Name))}."
        };
        var revision = new Option<string?>("--revision")
        {
            Description = "Branch, tag or commit. Default: the commit whose weights Lamella can verify, or else main."
        };
        var output = new Option<string?>("--out")
        {
            Description = "Keep the files in this folder, to add them on a machine without a network. Default: delete them once added."
        };
        var name = new Option<string?>("--name") { Description = "Name on this machine. Default: that of the model." };
        var endpoint = new Option<string?>("--endpoint") { Description = "Address of a mirror. Default: HF_ENDPOINT, or huggingface.co." };
        var command = new Command("pull", "Download an encoder from huggingface.co, and add it. The token is read from HF_TOKEN, "
            + "or else from where hf auth login stores it. Repeating the command resumes it.") { model, revision, output, name, endpoint };
        var precision = EncoderAddVerb.CreatePrecisionOption();
        command.Add(precision);
        command.SetAction(async (parsed, cancellation) =>
        {
            var (known, repository) = Find(parsed.GetRequiredValue(model));
            var (registry, said) = (new EncoderRegistry(folder), parsed.InvocationConfiguration.Output);
            using var mirror = new MirrorClient(parsed.GetValue(endpoint), said);
            var downloader = new ModelDownloader(mirror);
            var pinned = known is null ? null : EncoderCatalogue.Find(known.Name)!.Revision;
            var listed = await downloader.ListAsync(repository, parsed.GetValue(revision) ?? pinned ?? "main", cancellation);
            said.WriteLine($"{repository} at {listed.Commit}, {Readable.Bytes(listed.Files.Sum(file => file.Bytes))}");
            var licence = known?.Licence ?? listed.Licence;
            said.WriteLine($"Licence: {licence}. Its terms: {listed.Page}");
            var target = parsed.GetValue(output) ?? Path.Combine(registry.Folder, "downloads", Path.GetFileName(repository));
            foreach (var file in listed.Files)
            {
                var sha256 = await JobProgressBar.ShowAsync($"MB of {file.Name}",
                    progress => downloader.DownloadAsync(listed, file, target, progress, cancellation));
                said.WriteLine($"{sha256}  {file.Name}");
                if (file is { HasWeights: true, Sha256: null })
                    said.WriteLine($"Warning: {mirror.Address.Host} states no hash of {file.Name}. Compare this one with the publisher's.");
            }

            var choices = new EncoderChoices(null, known) { Precision = parsed.GetValue(precision) };
            var request = new EncoderAddVerb.Request(target, licence, parsed.GetValue(name), choices, IsUnconfined: false);
            EncoderAddVerb.Print(said, EncoderAddVerb.Add(registry, request, cancellation), asJson: false);
            if (parsed.GetValue(output) is null)
                Directory.Delete(target, recursive: true);
        });
        return command;
    }

    private static (KnownEncoder? Known, string Repository) Find(string model)
    {
        var known = model.Contains('/')
            ? KnownEncoder.All.FirstOrDefault(other => model.Equals(other.Repository, StringComparison.OrdinalIgnoreCase))
            : KnownEncoder.Find(model);
        return (known, known is null ? model : known.Repository ?? throw new LamellaException(ErrorCodes.UsageWrong,
            $"{known.Name} can only be added as an ONNX file.", "Export it as docs/guides/researcher/encoders.md#other-models describes."));
    }
}
