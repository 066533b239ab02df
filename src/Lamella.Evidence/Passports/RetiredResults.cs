namespace Lamella.Evidence;

/// <summary>Writes what the ledger has about a study with a retired recipe, in place of a report.</summary>
/// <param name="Study">The study's short name.</param>
/// <param name="Notice">Says what is retired, and what remains.</param>
internal sealed record RetiredResults(string Study, string Title, string ProtocolSha256, StudyStatus Status, string Notice,
    ImmutableArray<LedgerEvent> Answers, ImmutableArray<RetiredRun> Runs, ImmutableArray<LedgerEvent> TileReviews)
{
    public const string FileName = "retired-study.json";

    public const string Protection = "The model may reveal patients. Its study's report and dossiers say what protected them.";

    private const string ProtocolName = "protocol.json";

    /// <summary>Writes protocol, status, the hospitals' answers and their signed figures. Other files in the folder stay.</summary>
    /// <returns>The path of <see cref="FileName"/>.</returns>
    public static string Write(FederationState state, StudyState study, string folder)
    {
        var runs = study.Runs.Select(state.RunOf)
            .Select(run => new RetiredRun(run.Run.Strategy, run.Run.Seed, run.Status, run.Reason, run.Model, [.. run.Scores]));
        var results = new RetiredResults(study.Protocol.Study, study.Protocol.Title, study.Study, state.StatusOf(study),
            RetiredStudies.Describe(study.Protocol), [.. study.Answers.Values], [.. runs], [.. study.TileReviews.Values]);
        var path = Path.Combine(folder, FileName);
        DurableFile.CreateFolder(folder);
        DurableFile.ReplaceText(Path.Combine(folder, ProtocolName), study.Proposal.Protocol);
        DurableFile.Replace(path, file => JsonSerializer.Serialize(file, results, EventEncoding.Indented));
        return path;
    }

    /// <summary>Describes a model without its results. Those who receive a passport may not see a small hospital's.</summary>
    /// <param name="model">Null for the primary model, which is unknown if a rule of the recipe chose it.</param>
    /// <returns>Null if the study trained no such model.</returns>
    public static ModelPassport? CreatePassport(FederationState state, StudyState study, string? model)
    {
        var protocol = study.Protocol;
        var strategy = protocol.Models is null ? protocol.Strategies[0].Name : model ?? StudyModels.FindPrimary(state, study);
        var run = study.Runs.Select(state.RunOf).Where(run => run.IsScorable && run.Run.Strategy == strategy).MinBy(run => run.Run.Seed);
        if (protocol.IsEvaluation || run is null)
            return null;

        string RoleOf(SiteId site) => run.Samples.ContainsKey(site) ? "trained" : "did not train";
        return new ModelPassport
        {
            Study = protocol.Study,
            Title = protocol.Title,
            Predicts = ModelPassport.DescribeOutput(protocol.Task),
            ProtocolSha256 = study.Study,
            Strategy = run.Run.Strategy,
            Seed = run.Run.Seed,
            Federation = state.Federation,
            Ledger = state.Head,
            Hospitals = [.. protocol.Sites.Select(site => new PassportHospital(site.Id.Value, site.Name, RoleOf(site.Id)))],
            Rounds = [],
            Results = [new(ScopeNames.Pooled, MetricSet.For(protocol.Task).Primary.Name, null, null, null, 0, RetiredStudies.Refusal)],
            Answer = "Ask those who ran the study how well the model did.",
            Privacy = [Protection, ModelRiskTexts.Recipients],
            Limits = [RetiredStudies.Describe(protocol)],
            Written = "",
        };
    }

    /// <summary>Builds the card of such a passport.</summary>
    public static XElement BuildCard(ModelPassport passport)
    {
        string[] lines = [passport.Predicts, StudyLimits.Research, passport.Answer, .. passport.Limits, .. passport.Privacy];
        var body = El("body", El("header", El("h1", passport.Title)), El("main", lines.Select(line => El("p", line))));
        return El("html", At("lang", "en"), Head($"Model card: {passport.Title}"), body);
    }
}

/// <param name="Model">The SHA-256 of the run's last model.</param>
/// <param name="Scores">The hospitals' scores, as they signed them.</param>
internal sealed record RetiredRun(string Strategy, ulong Seed, RunStatus Status, string Reason, string Model,
    ImmutableArray<LedgerEvent> Scores);
