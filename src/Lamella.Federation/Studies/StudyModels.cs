namespace Lamella.Federation;

/// <summary>
/// Takes a study with several models apart. Each model is a plain protocol, so that engine and reports need to know only those.
/// </summary>
internal static class StudyModels
{
    /// <summary>The value of <see cref="StudyProtocol.Primary"/> that lets validation patients choose.</summary>
    public const string ByValidation = "validation";

    /// <summary>
    /// The value of <see cref="StudyProtocol.Primary"/> that lets the figure over all patients choose, which flatters that figure. Only
    /// stored studies have it.
    /// </summary>
    public const string ByResult = "result";

    /// <summary>By how much a model's figure must exceed that of one that is listed before it, to replace it.</summary>
    internal const double MinLead = 0.005;

    /// <summary>Share by which a model must lower the validation loss to replace one that is listed before it.</summary>
    public const double MinGain = 0.02;

    /// <summary>Gets the protocol of the model that a strategy trains; a study with one model stays as it is.</summary>
    public static StudyProtocol ForModel(this StudyProtocol study, string strategy) =>
        study.Models?.First(m => m.Name == strategy) is not { } model ? study : study with
        {
            Inputs = model.Select(study.Inputs),
            Model = model.Model,
            Training = model.Training,
            Strategies = [study.Strategies.First(s => s.Name == strategy)],
            Analyses = study.Analyses is null || study.ListCandidates().Contains(strategy) ? study.Analyses
                : study.Analyses with { AdjustFor = null, Subgroups = null, EarlierModel = null },
            Models = null,
            Primary = null,
        };

    /// <summary>Gets the protocol by which one computer trains a strategy. With nothing to combine, only its own settings remain.</summary>
    internal static StudyProtocol ForOneComputer(this StudyProtocol model, StrategySpec strategy) => model with
    {
        Strategies = [strategy],
        Training = model.Training with
        {
            Rounds = strategy.Rounds ?? model.Training.Rounds,
            Optimiser = strategy.Optimiser ?? model.Training.Optimiser,
        },
    };

    /// <summary>Gets the start of the path of a model's settings, as <c>--set</c> takes it; empty in a study with one model.</summary>
    public static string PathOf(this StudyProtocol study, string strategy) => study.Models is null ? "" : $"models.{strategy}.";

    /// <summary>Gets the path of the setting that decides a strategy's rounds.</summary>
    public static string RoundsPathOf(this StudyProtocol study, StrategySpec strategy) => study.PathOf(strategy.Name)
        + (strategy.Rounds is null ? "training" : study.Models is null ? $"strategies.{study.Strategies.IndexOf(strategy)}" : "strategy")
        + ".rounds";

    /// <summary>Gets the protocol of each model, in the study's order.</summary>
    public static IEnumerable<StudyProtocol> EachModel(this StudyProtocol study) =>
        study.Models?.Select(m => study.ForModel(m.Name)) ?? [study];

    /// <summary>
    /// Gets the model on clinical variables alone with which a model that reads slides is compared; null if there is no such comparison.
    /// </summary>
    public static string? ClinicalBaselineOf(this StudyProtocol study, string strategy) =>
        study.Reporting.Verdict is null || study.ForModel(strategy).Inputs.Bags is null ? null
        : study.Models?.FirstOrDefault(m => m.Reads == ModelInputs.Clinical)?.Name;

    /// <summary>
    /// Gets the primary model of a study with several: the one that the protocol names, or the one that its rule chooses among those
    /// that read slides. Models are listed from simple to complex, so that a complex one must earn its place.
    /// </summary>
    /// <param name="study">The study.</param>
    /// <param name="validationLoss">
    /// Gets a model's mean loss on validation patients, or minus its figure for <see cref="ByResult"/>; null if it is unknown.
    /// </param>
    public static string ChoosePrimary(this StudyProtocol study, Func<string, double?> validationLoss) =>
        study.ListCandidates().Select(name => (Name: name, Loss: validationLoss(name) ?? double.PositiveInfinity)).Aggregate((best, next) =>
            next.Loss < (study.Primary == ByResult ? best.Loss - MinLead : (1 - MinGain) * best.Loss) ? next : best).Name;

    /// <summary>Gets the models that can become the primary one.</summary>
    internal static ImmutableArray<string> ListCandidates(this StudyProtocol study)
    {
        if (!study.ChoosesPrimary())
            return [study.Primary!];
        var models = study.Models!.Value;
        return [.. (models.RemoveAll(m => m.Reads == ModelInputs.Clinical) is { IsEmpty: false } some ? some : models).Select(m => m.Name)];
    }

    /// <summary>Gets whether a rule chooses the primary model. Older studies may have named a model like the rule.</summary>
    internal static bool ChoosesPrimary(this StudyProtocol study) =>
        study.Primary is ByValidation or ByResult && study.Models!.Value.All(m => m.Name != study.Primary);

    /// <summary>Gets whether a stored study lets its result choose the primary model.</summary>
    internal static bool ChoosesByResult(this StudyProtocol study) => study.Primary == ByResult && study.ChoosesPrimary();

    /// <summary>Gets the primary model of a deployed study by its ledger; null in a study with one model, and while it trains.</summary>
    public static string? FindPrimary(FederationState state, StudyState study)
    {
        var protocol = study.Protocol;
        if (protocol.Models is null || study.Runs.Any(state.OpenRuns.Contains))
            return null;
        if (study.IsRetired)
            return protocol.ChoosesPrimary() ? null : protocol.Primary;

        var runs = study.Runs.ToLookup(run => run.Strategy, state.RunOf);
        if (protocol.ChoosesByResult())
            return protocol.ListCandidates().FirstOrDefault(name => runs[name].Any(HasTable));
        return protocol.ChoosePrimary(name =>
            runs[name].All(run => run.IsScorable) ? runs[name].Average(run => run.BestModel?.Loss) : null);

        static bool HasTable(RunState run) => run.IsScorable && ExactTallies.IsOfPrimary(new TallyTotals(run.Masks!.Tally));
    }

    /// <summary>
    /// Gets whether a model gets the exact tables of outcomes. Of several strategies or candidates, the first does, because the tally comes
    /// before any choice.
    /// </summary>
    internal static bool HasExactTable(this StudyProtocol study, string model) =>
        model == (study.Models is null ? study.Strategies[0].Name : study.ListCandidates()[0]);

    /// <summary>Gets whether the models of a proposed study match its strategies, and can be trained.</summary>
    internal static bool AreValid(StudyProtocol study) => study.Models is not { } models ? study.Primary is null
        : models.All(m => m is { Model: not null, Training: { Rounds: > 0, Batch: > 0, Accumulate: > 0 } } && SiteId.IsValid(m.Name))
            && models.Select(m => m.Name).SequenceEqual(study.Strategies.Select(s => s.Name))
            && study.Start is null && (study.ChoosesPrimary() || models.Any(m => m.Name == study.Primary));
}
