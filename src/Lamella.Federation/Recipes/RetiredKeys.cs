namespace Lamella.Federation;

/// <summary>
/// The keys and values with which no study runs. Stored protocols can have them, so their records remain as data.
/// </summary>
internal static class RetiredKeys
{
    public static readonly RetiredKey NoMasks = new("secureAggregation: off",
        "Remove the key. Every study between hospitals masks its updates.");

    public static readonly RetiredKey OlderTotals = new("analyses without version 2",
        "Remove 'analyses.version', so that the report gets the totals over all hospitals.");

    public static readonly RetiredKey PrivateValidation = new("privacy in a validation", "Write 'externalPrivacy' in its place.");

    public static readonly RetiredKey UnblendedRidge = new("blendRidge: false",
        "Remove the key. The penalties are then averaged by their losses.");

    public static readonly RetiredKey Aggregation = new("aggregation",
        "Remove the key. Masks hide single updates, so the coordinator takes their weighted mean.");

    public static readonly RetiredKey Late = new("late", "Remove the key. The masks of a round cancel only in that round.");

    public static readonly RetiredKey NormFactor = new("normFactor", "Remove the key. Masks hide the norm of a single update.");

    public static readonly RetiredKey UpdatePrecision = new("updatePrecision", "Remove the key. Masked updates are exact integers.");

    public static readonly RetiredKey Cyclic = new("kind: cyclic",
        "Remove this strategy, or write 'kind: fedavg' if it is the only one. Masks cannot hide hospitals that train in turn.");

    public static readonly RetiredKey Tune = new("tune",
        "Remove the key. List the candidates under 'models', or let a regression choose its penalty with 'chooseRidge: true' in a "
        + "cross-validation.");

    public static readonly RetiredKey Harmonised = new("standardise: harmonised", "Write 'standardise: site'.");

    public static readonly RetiredKey Reusable = new("standardise: reusable", "For bags, write 'standardise: noisy'.");

    public static readonly RetiredKey LeftOut = new("leftOut",
        "Remove the key. To test the model at a hospital that does not train it, give that site 'role: external'.");

    public static readonly RetiredKey FineTuned = new("fineTuned",
        "Remove the key. To fit the risks of a model for two classes to a hospital, use 'validate --adjust'.");

    public static readonly RetiredKey KeepLocal = new("keepLocal", "Remove the key. All hospitals then share the whole model.");

    public static readonly RetiredKey SmallestGroup = new("smallestGroup",
        "Remove the key. Rare codes are counted over all hospitals, and merged.");

    public static readonly RetiredKey Folds = new("split: folds",
        "Write 'kind: cross-validation', keep 'folds', and remove the split's 'seed' and 'validationShare'.");

    public static readonly RetiredKey ProbabilityBins = new("probabilityBins",
        "Remove the key. The report shows the calibration over all hospitals.");

    public static readonly RetiredKey PrivateSteps = new("a key of privacy beside epsilon",
        "Remove the key. The private regression has no other setting.");

    /// <summary>No new study may have it. <see cref="Find"/> omits it, because stored studies keep their rules and reports.</summary>
    public static readonly RetiredKey ChoiceByResult = new("primary: result",
        "Name the model that answers the study. Drafts have 'primary: network', and 'averageWith: regression' in that network's model.");

    /// <inheritdoc cref="ChoiceByResult"/>
    public static readonly RetiredKey NoisyTotals = new("analyses.version: 2 or 3",
        "Remove 'analyses.version', and run the study under another name or in a new folder. Its totals are then exact.");

    /// <inheritdoc cref="ChoiceByResult"/>
    public static readonly RetiredKey NoisyCounts = new("exact: false",
        "Remove the key, and the totals are exact. For noise with a guarantee, write 'privacy: {epsilon: 8}'.");

    /// <summary>Finds why a study may not begin or go on between hospitals; null if it may.</summary>
    public static RetiredKey? FindForRun(StudyProtocol study) =>
        study.ChoosesByResult() ? ChoiceByResult : Find(study).FirstOrDefault() ?? (study.HasRetiredTotals ? NoisyTotals : null);

    /// <summary>Lists what is retired in a protocol.</summary>
    public static IEnumerable<RetiredKey> Find(StudyProtocol study)
    {
        var trainings = (study.Models ?? []).Select(model => model.Training).Append(study.Training).ToList();
        Standardisation?[] scales = [study.Inputs.Standardise, study.Inputs.Bags?.Standardise];
        (bool IsUsed, RetiredKey Key)[] rows =
        [
            (study.SecureAggregation is null, NoMasks),
            (study.Analyses?.Version is null, OlderTotals),
            (study.Privacy is not null && study.IsEvaluation, PrivateValidation),
            (study.Privacy is { } privacy && privacy != new PrivacySpec { Epsilon = privacy.Epsilon }, PrivateSteps),
            (study.Strategies.Any(spec => spec is LbfgsSpec { ChooseRidge: true, BlendRidge: not true }), UnblendedRidge),
            (study.Aggregation is not null, Aggregation),
            (study.Late is not null, Late),
            (study.NormFactor is not null, NormFactor),
            (trainings.Exists(training => training.UpdatePrecision is not null), UpdatePrecision),
            (study.Strategies.Any(spec => spec is CyclicSpec), Cyclic),
            (study.Tune is not null, Tune),
            (scales.Contains(Standardisation.Harmonised), Harmonised),
            (scales.Contains(Standardisation.Reusable), Reusable),
            (study.Baselines.LeftOut is true, LeftOut),
            (study.Baselines.FineTuned is true, FineTuned),
            (trainings.Exists(training => !training.KeepLocal.IsEmpty), KeepLocal),
            (study.Inputs.SmallestGroup is not null, SmallestGroup),
            (study.Split is FoldSplit, Folds),
            (study.Reporting.ProbabilityBins is not null, ProbabilityBins),
        ];
        return rows.Where(row => row.IsUsed).Select(row => row.Key);
    }

    /// <summary>Refuses to read a stored study's patients again if a retired key decided how they were split or encoded.</summary>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.ProtocolInvalid"/>.</exception>
    public static void RequireReadableInputs(StudyProtocol study)
    {
        List<RetiredKey> deciding = [Folds, Harmonised, SmallestGroup, KeepLocal];

        // Without totals, a cross-validation dealt its folds in another order.
        if (study is { Split: CrossValidation, Analyses: null })
            deciding.Add(OlderTotals);
        if (Find(study).Intersect(deciding).FirstOrDefault() is not { } key)
            return;
        throw new LamellaException(ErrorCodes.ProtocolInvalid,
            $"The study {study.Study} has '{key.Name}', which is retired, so its own patients cannot be read as it read them.",
            $"Its report and its passport still open. To study its patients, run it again. {key.Remedy}");
    }
}

/// <param name="Name">The key, with its value if other values still run.</param>
/// <param name="Remedy">What to change in a protocol, so that it runs.</param>
internal sealed record RetiredKey(string Name, string Remedy);
