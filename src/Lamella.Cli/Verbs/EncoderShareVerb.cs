namespace Lamella.Cli;

/// <summary><c>encoder share WEIGHTS --at COORDINATOR</c>: makes an encoder a choice for the questions of a federation.</summary>
internal static class EncoderShareVerb
{
    /// <param name="folder">The registry's folder; null for the one in <c>LAMELLA_HOME</c>.</param>
    public static Command Create(string? folder)
    {
        var source = new Argument<string>("weights") { Description = "Published weights, or their folder." };
        var like = new Option<string?>("--like") { Description = "The named encoder that they are, as for 'encoder add'." };
        var licence = new Option<string?>("--license") { Description = "The encoder's licence, in one line. Required without --like." };
        var name = new Option<string?>("--name") { Description = "Its name in the console. Default: that of the model, or of the folder." };
        var scaling = new Option<InputScaling?>("--scaling") { Description = "How to scale pixels, as for 'encoder add'." };
        var side = new Option<int?>("--input-size") { Description = "Side of the model's input in pixels, as for 'encoder add'." };
        var precision = EncoderContractVerb.CreatePrecisionOption();
        var download = new Option<string?>("--download-from")
        {
            Description = "Where each hospital downloads the weights, if you may not pass them on. With --like, Lamella knows this.",
        };
        var send = new Option<bool>("--send-weights")
        {
            Description = "Pass the weights on although their licence is not known to be permissive. You vouch that you may.",
        };
        var at = StudyVerbOptions.Coordinator();
        var unconfined = ConfinedWorker.CreateOption();
        var command = new Command("share", "Give an encoder to a coordinator, so that questions can choose it and hospitals get it.")
        {
            source, at, like, licence, name, scaling, side, precision, download, send, unconfined,
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            var known = parsed.GetValue(like) is { } model ? KnownEncoder.Find(model) : null;
            var terms = parsed.GetValue(licence) ?? known?.Licence ?? throw new LamellaException(ErrorCodes.UsageWrong,
                "The encoder's licence is missing.", "Add --license with its name, or --like for a named encoder.");
            var choices = new EncoderChoices(parsed.GetValue(scaling), known)
            {
                InputSide = parsed.GetValue(side),
                Precision = parsed.GetValue(precision) ?? EncoderPrecision.Fast8,
            };
            var request = new EncoderSetup.Request(parsed.GetRequiredValue(source), terms, parsed.GetValue(name), choices,
                parsed.GetValue(unconfined));
            using var client = StudyVerbOptions.CreateClient(parsed.GetRequiredValue(at));

            // Reach the coordinator first, because converting large weights takes minutes.
            _ = await client.GetAsync<string>("name", cancellation);

            var sharing = new SharingTerms(parsed.GetValue(licence), parsed.GetValue(download), parsed.GetValue(send));
            var files = new SharedFiles(request.Source, choices, sharing);
            var shared = Describe(request, parsed.GetValue(precision), parsed.InvocationConfiguration.Error, cancellation);
            shared = shared with { Weights = files.Weights };
            foreach (var missing in await client.AnnounceAsync(shared, cancellation))
                await client.ShareFileAsync(missing.Sha256, files.Open(missing), cancellation);
            StoreExtraction.RememberShared(new EncoderRegistry(folder), shared);
            Print(shared, parsed.InvocationConfiguration.Output);
        });
        return command;
    }

    /// <summary>Builds the encoder in an empty registry, as each hospital will, and describes how to extract with it.</summary>
    private static StudyExtraction Describe(EncoderSetup.Request request, EncoderPrecision? precision, TextWriter warnings,
        CancellationToken cancellation)
    {
        var registry = new EncoderRegistry(TemporarySpace.CreateFolder());
        try
        {
            var built = EncoderSetup.Add(registry, request, cancellation).Encoder;
            var contract = ExtractionContract.Usual with
            {
                Encoder = built.Sha256,
                Scaling = built.Scaling,
                Precision = precision ?? built.FastestPrecision,
                TileSize = request.Choices.Like?.TileSize ?? ExtractionContract.Usual.TileSize,
            };
            EncoderContractVerb.PrintWarnings(registry, contract, warnings);
            contract = ContractEncoder.AddReference(contract, registry.Folder);
            return contract.ToStudy(built.Dimension) with { Encoder = request.Name ?? built.Like ?? built.Name, Licence = built.Licence };
        }
        finally
        {
            DurableFile.Delete(registry.Folder);
        }
    }

    private static void Print(StudyExtraction shared, TextWriter output)
    {
        output.WriteLine($"Shared {shared.Encoder}: {shared.Dimension} features in {shared.Precision}. Licence: {shared.Licence}.");
        output.WriteLine(shared.Weights!.DownloadFrom is { } page
            ? $"Only the hashes of the weights were sent. Each hospital downloads them from {page}"
            : $"The coordinator passes the weights ({Readable.Bytes(shared.Weights.Bytes)}) on to each hospital that accepts them.");
        if (shared.Weights.DownloadFrom == SharingTerms.UnknownPage)
            output.WriteLine("Warning: this licence is not known to allow passing the weights on. Repeat the command with "
                + "--download-from ADDRESS to name that page, or with --send-weights if you may pass them on.");
        if (shared.Weights.FindDoubt() is { } doubt)
            output.WriteLine($"Warning: {doubt} Each hospital needs exactly your file.");
        output.WriteLine("Choose it under 'Ask' in the console, or write this into a question's file:");
        output.WriteLine($"encoder: {shared.Encoder}\nbudget: {TileBudget.Default.Name}");
    }
}
