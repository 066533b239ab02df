namespace Lamella.Protocols;

/// <summary>Decides which variables of its dictionary a study uses.</summary>
internal static class UsedVariables
{
    private static readonly Dictionary<string, Func<StudyProtocol, IEnumerable<string>>> BySection = new()
    {
        ["include"] = protocol => (protocol.Include ?? []).Select(criterion => criterion.Variable),
        ["task"] = protocol => protocol.Task.OutcomeVariables,
        ["inputs"] = protocol => protocol.Inputs.Clinical,
        ["analyses"] = protocol => protocol.Analyses?.ListVariables() ?? [],
        ["tune"] = protocol => protocol.Tune?.Settings.SelectMany(setting => setting.Inputs.Clinical) ?? [],
    };

    /// <summary>Gets the keys of a protocol's sections that can name a variable.</summary>
    public static IEnumerable<string> Sections => BySection.Keys;

    /// <summary>Lists the variables that these sections name.</summary>
    public static HashSet<string> List(StudyProtocol protocol) => [.. BySection.Values.SelectMany(list => list(protocol))];
}
