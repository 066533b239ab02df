namespace Lamella.Protocols;

/// <summary>Decides which variables of its dictionary a study uses.</summary>
internal static class UsedVariables
{
    /// <summary>Lists the variables that its criteria, task, inputs and analyses name.</summary>
    public static HashSet<string> List(StudyProtocol protocol) =>
    [
        .. (protocol.Include ?? []).Select(criterion => criterion.Variable),
        .. protocol.Task.OutcomeVariables,
        .. protocol.Inputs.Clinical,
        .. protocol.Analyses?.ListVariables() ?? [],
    ];
}
