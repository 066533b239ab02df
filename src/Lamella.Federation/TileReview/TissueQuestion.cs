namespace Lamella.Federation;

/// <summary>What a study asks pathologists to name: by its protocol, or by a later <see cref="TissueAsked"/>.</summary>
/// <param name="IsPrespecified">Whether the kinds were fixed before any model of the study was finished.</param>
/// <param name="Class">The class that is set against all others; null unless the model predicts several.</param>
internal sealed record TissueQuestion(ImmutableArray<string> Kinds, bool IsPrespecified, string? Class = null)
{
    /// <summary>The tiles of one hospital's review. At six seconds each, they take twenty minutes.</summary>
    public const int Tiles = 200;

    /// <summary>Gets a study's question; null if it has none that hospitals can answer.</summary>
    public static TissueQuestion? Of(StudyState study)
    {
        if (study.IsRetired)
            return null;
        if (study.AskedTissue is { } asked)
            return asked;
        var protocol = study.Protocol;
        var runs = protocol.Strategies.Select(strategy => new RunId(study.Study, strategy.Name, protocol.Seeds[0]));
        return protocol.Task is not MulticlassTask && runs.Any(run => TileCounts.IsAsked(protocol, run)) ? Of(protocol) : null;
    }

    /// <summary>Gets the question that a protocol lists; null for none.</summary>
    public static TissueQuestion? Of(StudyProtocol protocol) =>
        protocol.Reporting.TileCategories is { } kinds ? new TissueQuestion(kinds, IsPrespecified: true) : null;

    public static bool ReadsTiles(StudyProtocol protocol) => protocol.Inputs.Bags is { Kind: BagKind.Tiles };

    /// <summary>Gets the patients that a hospital's review needs: the counts of each direction must rest on the smallest cell.</summary>
    public static int GetMinPatients(StudyProtocol protocol) => 2 * Math.Max(1, protocol.Reporting.MinimumCell);

    /// <summary>Creates the refusal of a review with too few patients.</summary>
    /// <param name="counted">The number of patients who are left out because other studies count them.</param>
    public static LamellaException RefuseFew(int needed, int found, int counted)
    {
        var fault = $"A tile review needs {Readable.Counted(needed, "test patient")} with several tiles, and this one has {found}.";
        var remedy = "This hospital cannot answer.";
        if (counted > 0)
        {
            fault += $" The review of another study has {Readable.Counted(counted, "further patient")}, and nobody is counted twice.";
            remedy += " If that review was not sent, deleting its study's data or its folder of tiles frees these patients.";
        }

        return new LamellaException(ErrorCodes.CohortEmpty, fault, remedy);
    }

    /// <summary>
    /// Finds the run whose tiles all hospitals review: that of the primary model under the first seed, unless only another model reads
    /// tiles. Returns null until the study has ended with a model.
    /// </summary>
    public static RunState? FindRun(FederationState state, StudyState study)
    {
        if (study.IsRetired || study.Runs.Any(state.OpenRuns.Contains))
            return null;
        var protocol = study.Protocol;
        var primary = StudyModels.FindPrimary(state, study);
        return protocol.Strategies
            .OrderByDescending(strategy => ReadsTiles(protocol.ForModel(strategy.Name)))
            .ThenByDescending(strategy => strategy.Name == primary)
            .Select(strategy => state.Runs.GetValueOrDefault(new RunId(study.Study, strategy.Name, protocol.Seeds[0])))
            .FirstOrDefault(run => run is { IsScorable: true });
    }
}
