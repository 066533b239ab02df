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
        var scaling = EncoderAddVerb.CreateScalingOption();
        var side = EncoderAddVerb.CreateSideOption();
        foreach (var option in new Option[] { precision, scaling, side })
            command.Add(option);
        command.SetAction(async (parsed, cancellation) =>
        {
            var said = parsed.InvocationConfiguration.Output;
            var fetcher = new EncoderFetcher(new EncoderRegistry(folder), said)
            {
                Revision = parsed.GetValue(revision),
                Endpoint = parsed.GetValue(endpoint),
                Output = parsed.GetValue(output),
                Name = parsed.GetValue(name),
            };
            var choices = new EncoderChoices(parsed.GetValue(scaling), null)
            {
                InputSide = parsed.GetValue(side),
                Precision = parsed.GetValue(precision),
            };
            EncoderAddVerb.Print(said, await fetcher.FetchAsync(parsed.GetRequiredValue(model), choices, cancellation), asJson: false);
        });
        return command;
    }
}
