namespace Lamella.Cli;

/// <summary>Matches a new table with what a prediction needs: the predictors, and the criteria about which the table speaks.</summary>
/// <param name="passport">The model's folder.</param>
/// <param name="matches">The words of <c>--match</c>.</param>
internal sealed class PredictionMatcher(string passport, PilotTerminal terminal, string[] matches)
{
    /// <inheritdoc cref="CohortMatcher.MatchAsync"/>
    public async Task<SiteMap> MatchAsync(SiteMap map)
    {
        if (map.Tables.IsEmpty)
            return map;

        var protocol = PassportFolder.Open(passport).ReadProtocol();
        var tables = map.Tables.Select(table => DelimitedTable.Read(folder: "/", table)).ToList();
        var criteria = (protocol.Include ?? []).Where(criterion => IsMatched(criterion.Variable) || HasColumn(criterion.Variable));
        var narrowed = protocol with { Analyses = null, Include = [.. criteria] };
        return await new CohortMatcher(narrowed, terminal, matches) { NeedsOutcome = false }.MatchAsync(map);

        bool HasColumn(string name) => tables.Exists(table => table.Has(VariableReader.SourceOf(map, name).To[0]));
    }

    private bool IsMatched(string name) => matches.Any(match => match.StartsWith($"{name}=", StringComparison.OrdinalIgnoreCase));
}
