namespace Lamella.Cli;

/// <summary>The option with which a person says that a model may read doubtful data as they are.</summary>
internal sealed class ConfirmOption : Option<string[]>
{
    public ConfirmOption() : base("--confirm") =>
        Description = "A check or a variable that has cost a result, although the data are right as they are.";

    /// <param name="model">The folder of a passport, or of a study's results.</param>
    /// <exception cref="LamellaException">The model is invalid, or has no such variable.</exception>
    public ImmutableArray<string> Read(ParseResult parsed, string model)
    {
        if (parsed.GetValue(this) is not [_, ..] given)
            return [];

        var protocol = PassportFolder.Open(ResultsPassport.Find(model)).ReadProtocol();
        List<string> known = [.. DataChecks.All, DataChecks.UnlikeSlides, .. UsedVariables.List(protocol)];
        if (given.Except(known).FirstOrDefault() is not { } unknown)
            return [.. given];

        var remedy = $"Write one of these: {string.Join(", ", known)}.";
        throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid value: --confirm {unknown}.", remedy);
    }
}
