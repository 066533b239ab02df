namespace Lamella.Federation;

/// <summary>Finds the model with which an update compares its own. The ledger names its files, so nobody can exchange them.</summary>
internal static class EarlierModel
{
    /// <returns>Null if the update names none, or the earlier study has no such finished model with the same inputs.</returns>
    public static StartSpec? Find(FederationState state, StudyProtocol update)
    {
        if (update.Plan.EarlierModel is not { } name || UpdatedStudy.Find(state, update.Updates) is not { } updated)
            return null;

        // Nobody checks how the run of a retired study ends, so the coordinator could name any file as its model.
        var earlier = state.Studies[updated.Study].Protocol;
        if (earlier.IsRetired)
            return null;

        var run = state.Runs.GetValueOrDefault(new RunId(updated.Study, name, earlier.Seeds.Min()));
        if (run is not { IsScorable: true } || update.Strategies.All(strategy => strategy.Name != name))
            return null;

        return Describe(earlier.ForModel(name)) == Describe(update.ForModel(name)) ? new StartSpec(run.Model!, run.Aggregates) : null;
    }

    /// <summary>Finds the files that a site needs for the current round of a run; null for none.</summary>
    public static StartSpec? FindForRound(FederationState state, RunState run, SiteId site)
    {
        // Nobody has approved a hospital with the guarantee as a recipient of the earlier model.
        var study = state.StudyOf(run.Run);
        if (study.Plan.HasGuarantee(site))
            return null;

        var compares = run.CurrentRound is { Kind: RoundKind.Tally } && study.Plan[run.Run.Strategy].Tally?.Update is not null;
        return compares ? Find(state, study.Protocol) : null;
    }

    /// <summary>Spells out all that decides how weights are applied to a patient.</summary>
    private static string Describe(StudyProtocol model) =>
        ProtocolEncoding.EncodeText(new { model.Dictionary, model.Task, model.Inputs, model.Model, Heads = FoldFits.CountMembers(model) });
}
