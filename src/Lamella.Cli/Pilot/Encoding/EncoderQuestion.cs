namespace Lamella.Cli;

/// <summary>Asks a person for a pilot's encoder, and says what each one costs.</summary>
/// <param name="builtIn">The trial of the built-in encoder, which gives the tiles and the time for reading them; null if unknown.</param>
internal sealed class EncoderQuestion(PilotRequest request, PilotTerminal terminal, ExtractionTrial? builtIn)
{
    private static readonly List<NamedEncoder> Offered = [.. EncoderCatalogue.Small.Where(named => named.IsTrainedOnPathology)];

    private readonly PilotEncoder encoders = new(request, terminal);

    /// <returns>Null for the built-in encoder.</returns>
    public async Task<RegisteredEncoder?> AskAsync(CancellationToken cancellation)
    {
        ShowChoices();

        // Enter accepts no licence, starts no download, and never chooses the built-in encoder.
        var usual = Offered.Find(named => encoders.FindRegistered(named) is not null)?.Name;
        List<string> names = [.. Offered.Select(named => named.Name), StudyExtraction.BuiltInName];
        while (true)
        {
            var answer = await terminal.ChooseAsync("Which encoder?", "--encoder NAME", names, usual);
            try
            {
                return await encoders.FindAsync(answer, cancellation);
            }
            catch (LamellaException fault) when (fault.Code == ErrorCodes.DownloadFailed)
            {
                terminal.Say($"{fault.Fault} {fault.Remedy}");
            }
        }
    }

    private void ShowChoices()
    {
        var recommended = EncoderCatalogue.Recommended.Name;
        terminal.Say($"\nThe encoder turns tiles into features, and so decides the result. We recommend {recommended}.");
        var speed = builtIn is null || request.HasGpu ? (double?)null : ProbeEncoder.MeasureGflops();
        foreach (var named in Offered)
        {
            var access = named.IsGated ? $"needs an account, and access from {named.DownloadPage}" : "needs no account";
            if (encoders.FindRegistered(named) is not null)
                access = "on this computer";
            terminal.Say($"  {named.Name}: trained on pathology{DescribeTime(named, speed)}. Licence: {named.Licence.Name}; {access}.");
        }

        var time = builtIn is null ? "" : $"; about {DurationText.Format(builtIn.Time)}";
        terminal.Say($"  {StudyExtraction.BuiltInName}: only colour and texture{time}. It is part of Lamella.");
        if (speed is not null)
            terminal.Say("These times are for full precision. Where 8 bits keep the features, the pilot uses them, and is faster.");
        if (request.HasGpu && builtIn is not null)
            terminal.Say("On the GPU, the others take at least as long as that. The chosen one is timed before it starts.");
    }

    /// <param name="speed">This computer's GFLOP in a second; null if unknown.</param>
    private string DescribeTime(NamedEncoder named, double? speed)
    {
        if (speed is null)
            return "";

        var encoding = TimeSpan.FromSeconds(builtIn!.Tiles * named.Gflop / speed.Value);
        return $"; about {DurationText.Format(builtIn.Time + encoding)}";
    }
}
