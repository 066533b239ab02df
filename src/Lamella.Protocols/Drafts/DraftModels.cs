namespace Lamella.Protocols;

/// <summary>Drafts what a study trains: a regression for a table, and with slides the models that a paper compares.</summary>
internal sealed class DraftModels
{
    /// <summary>Rounds in which a regression converges: on pooled tiles, and on a table for no column and at most.</summary>
    private const int PooledRounds = 20, BaseRounds = 12, MaxTableRounds = 36;

    private const string Steps = "roundEpochs: 1, batch: 16, optimiser: {kind: adam, learningRate: 0.001}";

    private readonly DraftPlan plan;
    private readonly DraftOptions options;
    private readonly bool hasClinical, hasBags, hasNetwork, isSingle;

    public DraftModels(DraftPlan plan, DraftOptions options)
    {
        (this.plan, this.options) = (plan, options);
        var columns = plan.Variables.Where(plan.IsPredictor).Sum(c => Math.Max(1, DraftGuess.TypeOf(c).Codes.Length));
        (hasClinical, hasBags) = (columns > 0, options.BagDimension > 0);
        var isRegressionOnly = options.Head is "linear" or "logistic" or "cox";
        hasNetwork = hasBags && options.HasTiles && !isRegressionOnly;
        if (options.Head.Length > 0 && !isRegressionOnly && !(hasNetwork && NetworkRecipe.Heads.Contains(options.Head)))
            throw new LamellaException(ErrorCodes.UsageWrong, $"The head '{options.Head}' cannot be drafted for these data.",
                hasNetwork ? $"Choose one of {string.Join(", ", NetworkRecipe.Heads)}; or --head linear for the regression alone."
                : "Remove --head, or name bags with several tiles a patient with --bags.");

        isSingle = !hasBags || isRegressionOnly || !(hasNetwork || hasClinical);
        var table = Math.Min(MaxTableRounds, BaseRounds + (columns * (Head == "logistic" && IsBinary ? 1 : 2)));
        Sizes = new DraftSizes(plan, !hasBags ? [table] : hasClinical && !isSingle ? [table, PooledRounds] : [PooledRounds],
            hasBags && options.HasTiles, hasNetwork);
    }

    /// <summary>Gets what the hospitals' sizes allow.</summary>
    public DraftSizes Sizes { get; }

    private string Head => plan.Outcome is null ? "cox" : DraftGuess.TypeOf(plan.Outcome).Type == "number" ? "linear" : "logistic";

    private bool IsBinary => DraftGuess.TypeOf(plan.Outcome!).Codes.Length == 2;

    private string RoundsRemark => "# lbfgs reads only the rounds; " + (Sizes.IsMasked ? "a fit ends earlier when it has converged"
        : "a hospital needs more training patients than all regressions have rounds");

    private string Pool => options.HasTiles ? "pool: [mean, spread, quartiles]" : "pool: [mean]";

    /// <summary>Gets the lines from <c>inputs</c> to <c>reporting</c>.</summary>
    public IEnumerable<string> Lines() =>
    [
        Inputs(),
        Sizes.CrossValidates ? "split: {kind: cross-validation, folds: 5}   # every patient is tested; the model is a final fit on all"
            : $"split: {{{(plan.Split is null ? $"kind: seeded, testShare: {DraftSizes.TestShare}" : "kind: column")}"
                + $"{(Sizes.Chooses ? $", validationShare: {DraftSizes.ValidationShare}" : "")}}}",
        .. isSingle ? One() : Several(),
        .. Protection(),
        $"reporting: {{minimumCell: {DraftSizes.MinimumCell}, verdict: {{margin: 0.05}}}}   # margin: a difference that does not matter",
    ];

    private string Inputs()
    {
        var contract = options.BagContract is { } hash ? $", contractSha256: \"{hash}\"" : "";
        var clinical = plan.Uses.Values.Any(use => use.Role == ColumnRole.Criterion)
            ? YamlText.ListOf(plan.Variables.Where(plan.IsPredictor).Select(c => c.Name)) : "all";
        string?[] parts =
        [
            hasClinical ? $"clinical: {clinical}, standardise: declared"
                + (Sizes.IsMasked ? "" : $", smallestGroup: {InputSpec.UsualSmallestGroup}") : null,
            hasBags ? $"bags: {{dimension: {options.BagDimension}, standardise: reusable{(isSingle ? ", " + Pool : "")}{contract}}}" : null,
            hasClinical && hasBags && isSingle ? "fusion: early" : null,
        ];
        return $"inputs: {{{string.Join(", ", parts.OfType<string>())}}}{(hasClinical ? "   # clinical: all, or a list of names" : "")}";
    }

    private IEnumerable<string> Protection()
    {
        if (Sizes.IsMasked)
            yield return "secureAggregation: {blur: on, deadlineHours: 72, attempts: 3}   # only sums over hospitals can be read";
        else if (Sizes.TrainingCount == 2)
            yield return "# No masks, which need three training hospitals: the coordinator sees each hospital's updates, and each hospital "
                + "can compute the other's from the model. Rare codes are hidden instead.";
        if (Sizes is { IsMasked: true, TrainingCount: > SecureAggregationSpec.UsualMinSites })
            yield return $"quorum: {{sites: {Sizes.TrainingCount - 1}}}   # after the deadline, one absent hospital is left out";
        yield return "# privacy: {epsilon: 5}   # a guarantee for each patient, at a cost in accuracy that 'study check' states";
    }

    private string[] One() =>
        [$"model: {{head: {Head}}}", $"training: {{rounds: {Sizes.Rounds[0]}, {Steps}}}", "strategies:",
            $"  - {{kind: lbfgs}}   {RoundsRemark}"];

    private IEnumerable<string> Several()
    {
        string[] Fusion(string kind) => hasClinical ? [$"fusion: {kind}"] : [];
        string[] Regression(int rounds) =>
            [$"model: {{head: {Head}}}", $"training: {{rounds: {rounds}, {Steps}}}", "strategy: {kind: lbfgs}"];
        static string[] Model(string name, string[] keys) => [$"  - name: {name}", .. keys.Select(key => "    " + key)];

        var scale = Head == "linear" && DraftScale.Of(plan.Outcome!) is var (typical, spread, _) ? new OutcomeScale(typical, spread) : null;
        var network = NetworkRecipe.Lines(options.Head, options.BagDimension, scale, Sizes.Chooses);
        return
        [
            $"models:   {RoundsRemark}",
            .. hasClinical ? Model("clinical", ["reads: clinical", .. Regression(Sizes.Rounds[0])]) : [],
            .. Model("regression", [Pool, .. Fusion("early"), .. Regression(Sizes.Rounds[^1])]),
            .. hasNetwork ? Model("network", [.. Fusion("late"), .. network]) : [],
            Sizes.Chooses ? "primary: validation   # validation patients choose the model that answers the study; or name one"
                : hasNetwork ? "primary: regression   # answers the study; there are too few patients to choose on a validation set"
                : "primary: regression   # answers the study",
        ];
    }
}
