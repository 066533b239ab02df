namespace Lamella.Cli;

/// <summary><c>passport give PILOT</c>: trains a model that outsiders may have.</summary>
internal static class GiveVerb
{
    public static Command Create()
    {
        var pilot = new Argument<string>("pilot") { Description = "Folder of a finished pilot, or of one of its further studies." };
        var epsilon = new Option<double?>("--epsilon")
        {
            Description = $"The guarantee; smaller is safer, and leaves more of the project's budget of {GivenRecord.Budget}. "
                + $"Default: that of the study's last such model, or else {PrivacySpec.UsualEpsilon}.",
        };
        var give = new Command("give", "Train a pilot's model again with differential privacy, so that outsiders may have it.")
        {
            pilot, epsilon
        };
        give.SetAction((parsed, cancellation) => RunAsync(parsed.GetRequiredValue(pilot), parsed.GetValue(epsilon), cancellation));
        return give;
    }

    private static async Task RunAsync(string path, double? epsilon, CancellationToken cancellation)
    {
        if (epsilon is not (null or (>= GiveAway.MinEpsilon and <= GivenRecord.Budget)))
        {
            throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid epsilon: {epsilon}.",
                $"Choose a number from {GiveAway.MinEpsilon} to {GivenRecord.Budget}, such as {PrivacySpec.UsualEpsilon}.");
        }

        var folder = PilotProject.FindStudyAround(path) ?? throw new LamellaException(ErrorCodes.FileMissing,
            $"'{path}' is not the folder of a pilot.", $"Name the folder that '{CommandName.Current} pilot' has written.");
        using var reservation = await folder.Project.ReserveAsync(Console.Out, cancellation);
        if (!folder.IsFinished)
            throw new LamellaException(ErrorCodes.FileMissing, $"The pilot in '{path}' is not finished.", $"Finish it: {folder.Command}");

        var giving = new GiveAway(new PilotStudy(folder));
        if (giving.Find() is null)
            Console.WriteLine("Preparing a model with differential privacy, and measuring what that costs ...");

        foreach (var sentence in giving.Describe(giving.Give(epsilon, cancellation)))
            Console.WriteLine(sentence);

        Console.WriteLine($"The folder to give away: {giving.Folder}");
    }
}
