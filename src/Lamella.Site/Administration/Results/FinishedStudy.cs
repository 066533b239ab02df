namespace Lamella.Site;

/// <summary>A study that has ended with a model, that the hospital has worked for, and whose data it has not purged.</summary>
/// <param name="Runs">The runs that ended with a model.</param>
/// <param name="Models">The names of their models or strategies, the primary one first.</param>
/// <param name="Edition">Changes whenever the study's report would.</param>
internal sealed record FinishedStudy(StudyState State, ImmutableArray<RunState> Runs, ImmutableArray<string> Models, string Edition)
{
    /// <summary>Gets the models that have a passport. Of several strategies for one model, only the first has.</summary>
    public ImmutableArray<string> Released => State.Protocol.IsEvaluation ? [] : State.Protocol.Models is null ? [Models[0]] : Models;

    public static bool IsFinished(FederationState view, StudyState study, SiteFolder folder) =>
        !study.Runs.Any(view.OpenRuns.Contains) && study.Runs.Any(run => view.RunOf(run).IsScorable)
        && Directory.Exists(folder.JobsOf(study.Study)) && !new PurgeRecords(folder).Contains(study.Study);

    /// <param name="name">The study's name, or the first digits of its hash.</param>
    /// <exception cref="LamellaException">The study does not exist, or is not finished.</exception>
    public static FinishedStudy Find(SiteAgent agent, SiteId site, SiteFolder folder, string name)
    {
        var (view, study) = (agent.View, SiteStudy.Find(agent.View, site, name, "List the studies: ./lamella site status FOLDER"));
        if (!IsFinished(view, study, folder))
            throw new LamellaException(ErrorCodes.RequestRefused, $"Study {study.Protocol.Study} has no result at this hospital.",
                "Choose a finished study that the hospital took part in, and whose data were not deleted.");
        var (runs, primary) = (study.Runs.Select(view.RunOf).Where(run => run.IsScorable).ToList(), StudyModels.FindPrimary(view, study));
        var models = study.Protocol.Strategies.Select(s => s.Name).Intersect(runs.Select(run => run.Run.Strategy));

        // The view counts statements that the ledger, and so the report, does not have yet.
        var unsent = agent.Unsent.Count(s => s.Statement is ModelScored or TilesReviewed or StudyApproved or ApprovalRevoked);
        return new(study, [.. runs], [.. models.OrderBy(model => model != primary)], $"{DeployedStudy.EditionOf(view, study)}-{unsent}");
    }

    /// <summary>Gets the name of a model with a passport.</summary>
    /// <param name="model">The chosen one; null for the primary one.</param>
    /// <exception cref="LamellaException">The study has no such model.</exception>
    public string RequireModel(string? model) => Released.FirstOrDefault(name => name == (model ?? name)) ?? throw (Released.IsEmpty
        ? new LamellaException(ErrorCodes.RequestRefused, $"Study {State.Protocol.Study} has only tested a model of another study.",
            "Ask its researcher for that model's passport.")
        : new LamellaException(ErrorCodes.RequestRefused, $"Study {State.Protocol.Study} has no model '{model}'.",
            $"Use one of: {string.Join(", ", Released)}."));
}
