namespace Lamella.Cli;

/// <summary><c>encoder add|pull|list|show|contract|share|gpu</c>: manages the encoders of this machine.</summary>
internal static class EncoderVerb
{
    /// <param name="folder">The registry's folder; null for the one in <c>LAMELLA_HOME</c>.</param>
    public static Command Create(string? folder = null) => new("encoder", "Manage the encoders of this machine and their licences.")
    {
        EncoderAddVerb.Create(folder), EncoderPullVerb.Create(folder), List(folder), Show(folder), EncoderContractVerb.Create(folder),
        EncoderShareVerb.Create(folder), EncoderGpuVerb.Create(),
    };

    private static Command List(string? folder)
    {
        var json = Json();
        var command = new Command("list", "List the encoders of this machine.") { json };
        command.SetAction(parsed =>
        {
            var encoders = new EncoderRegistry(folder).List();
            var output = parsed.InvocationConfiguration.Output;
            if (parsed.GetValue(json))
            {
                output.WriteLine("[" + string.Join(",", encoders.Select(encoder => "\n" + encoder.ToJson())) + "]");
                return 0;
            }

            if (encoders.Count == 0)
                output.WriteLine("No encoders registered; the built-in one is always available. To add one: "
                    + "./lamella encoder add FILE --license TEXT");
            foreach (var encoder in encoders)
                output.WriteLine($"{Readable.Hash(encoder.Sha256)}  {encoder.Name}  {encoder.Dimension} features, "
                    + $"{Readable.Bytes(encoder.Bytes)}, {Name(encoder.Scaling)}, {encoder.Licence}");
            return 0;
        });
        return command;
    }

    private static Command Show(string? folder)
    {
        var wanted = new Argument<string>("encoder") { Description = "Name or SHA-256 (or its first digits) of the encoder." };
        var json = Json();
        var command = new Command("show", "Show an encoder and verify its file.") { wanted, json };
        command.SetAction(parsed =>
        {
            var encoder = new EncoderRegistry(folder).Find(parsed.GetRequiredValue(wanted));
            if (parsed.GetValue(json))
                parsed.InvocationConfiguration.Output.WriteLine(encoder.ToJson());
            else
                Print(parsed.InvocationConfiguration.Output, encoder);
        });
        return command;
    }

    public static Option<bool> Json() => new("--json") { Description = "Print JSON." };

    public static void Print(TextWriter output, RegisteredEncoder encoder)
    {
        output.WriteLine($"name      {encoder.Name}");
        output.WriteLine($"sha256    {encoder.Sha256}");
        output.WriteLine($"licence   {encoder.Licence}");
        output.WriteLine($"input     tiles of {(encoder.InputSide is { } side ? $"{side} px" : "any side")}, "
            + $"scaled {Name(encoder.Scaling)}"
            + (encoder is { Blocks: not null, Scaling: InputScaling.Unit } ? "; any other mean and deviation are part of the graph" : ""));
        output.WriteLine($"output    {encoder.Dimension} features");
        if (encoder.Like is { } like && KnownEncoder.Find(like) is var known)
            output.WriteLine($"like      {known.Name}: {known.Output}; made for tiles of {known.TileSize} px at "
                + $"{KnownEncoder.MicronsPerPixel} um/px");
        if (EncoderCatalogue.Find(encoder.Like ?? "") is { } named)
            PrintFacts(output, named, encoder.SourceSha256);
        if (EncoderCatalogue.Recognise(encoder.SourceSha256) is { } published)
            output.WriteLine($"weights   the published file of {published.Name}, under {published.Licence.Name}");
        foreach (var warning in encoder.ListWarnings())
            output.WriteLine($"warning   {warning}");
        if (encoder.EightBits is { } check)
            output.WriteLine($"fast8     {Describe(check)}");
        output.WriteLine($"file      {encoder.File} ({Readable.Bytes(encoder.Bytes)}, operator set {encoder.Opset})");
        output.WriteLine($"added     {encoder.AddedAt:yyyy-MM-dd HH:mm} UTC");
    }

    private static void PrintFacts(TextWriter output, NamedEncoder named, string? sourceSha256)
    {
        output.WriteLine($"cost      {named.Gflop} GFLOP for a tile");
        if (named.FindDoubt(sourceSha256) is { } doubt)
        {
            output.WriteLine($"warning   {doubt}");
            return;
        }

        if (named.PublishedQuality is { } quality)
            output.WriteLine($"quality   {quality}, as published");
        output.WriteLine($"tested    {(named.HasTestedWeights ? "with" : "without")} its real weights");
    }

    private static string Describe(EightBitCheck check) => check.IsUsable
        ? $"{check.SpeedUp:F1} times as fast here, cosine to float32 {check.Cosine:F5} or more on test tiles "
            + "('encoder contract --precision fast8')"
        : $"unusable: the cosine to float32 falls to {check.Cosine:F5} on test tiles";

    private static string Name(InputScaling scaling) => scaling switch
    {
        InputScaling.Unit => "unit (0..1)",
        InputScaling.Raw => "raw (0..255)",
        _ => $"{scaling}".ToLowerInvariant(),
    };
}
