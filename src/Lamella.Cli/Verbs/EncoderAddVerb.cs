namespace Lamella.Cli;

/// <summary><c>encoder add FILE_OR_FOLDER</c>: registers an encoder, which a worker reads in the sandbox.</summary>
internal static class EncoderAddVerb
{
    /// <param name="folder">The registry's folder; null for the one in <c>LAMELLA_HOME</c>.</param>
    public static Command Create(string? folder)
    {
        var file = new Argument<string>("file")
        {
            Description = "Published weights (model.safetensors, pytorch_model.bin) or their folder, or an ONNX file; see "
                + "docs/guides/researcher/encoders.md."
        };
        var licence = new Option<string?>("--license") { Description = "The encoder's licence, in one line. Required without --like." };
        var name = new Option<string?>("--name") { Description = "Name on this machine. Default: that of the model, or of the file." };
        var like = new Option<string?>("--like")
        {
            Description = $"The published model that the file is: {string.Join(", ", KnownEncoder.All.Select(known => known.Name))}. "
                + "Compares the file with it, and prepares tiles as it needs."
        };
        var scaling = CreateScalingOption();
        var side = CreateSideOption();
        var precision = CreatePrecisionOption();
        var (json, unconfined) = (EncoderVerb.Json(), ConfinedWorker.CreateOption());
        var command = new Command("add", "Check an encoder, run it once, and store a copy with its licence.")
        {
            file, licence, name, like, scaling, side, precision, json, unconfined,
        };
        command.Validators.Add(result =>
        {
            if (result.GetValue(licence) is null && result.GetValue(like) is null)
                result.AddError("Option '--license' is required.");
        });
        command.SetAction((parsed, cancellation) => Task.Run(() =>
        {
            var known = parsed.GetValue(like) is { } model ? KnownEncoder.Find(model) : null;
            var source = HuggingFaceCache.Enter(parsed.GetRequiredValue(file));
            var request = new EncoderSetup.Request(source, parsed.GetValue(licence) ?? known!.Licence,
                parsed.GetValue(name), new EncoderChoices(parsed.GetValue(scaling), known)
                {
                    InputSide = parsed.GetValue(side),
                    Precision = parsed.GetValue(precision),
                },
                parsed.GetValue(unconfined));
            var addition = EncoderSetup.Add(new EncoderRegistry(folder), request, cancellation);
            Print(parsed.InvocationConfiguration.Output, addition, parsed.GetValue(json));
        }, cancellation));
        return command;
    }

    public static Option<InputScaling?> CreateScalingOption() => new("--scaling")
    {
        Description = "How to scale pixels for the encoder: raw (0..255), unit (0..1), or mean and sd of imagenet, hoptimus, clip, "
            + "lunit, hibou or half (0.5). Default: as the known model needs it or config.json says, else raw.",
    };

    public static Option<int?> CreateSideOption() => new("--input-size")
    {
        Description = "Side in pixels at which a vision transformer from published weights runs. Default: as its files say.",
    };

    public static Option<EncoderPrecision?> CreatePrecisionOption() => new("--precision")
    {
        Description = "With float32, the encoder is not tried in 8 bits, which saves time. Default: all precisions.",
    };

    public static void Print(TextWriter output, EncoderAddition addition, bool asJson)
    {
        var outcome = addition switch
        {
            { GainedEightBits: true } => "Already registered; added the precision fast8.",
            { GainedEarlier: true } => "Already registered; it now also serves the contracts of release 0.2.",
            { WasVerified: true } => "Already registered; verified its weights.",
            { WasThere: true } => "Already registered; nothing changed.",
            _ => "Added.",
        };
        output.WriteLine(asJson ? addition.Encoder.ToJson() : outcome);
        if (!asJson)
            EncoderVerb.Print(output, addition.Encoder);
    }
}
