namespace Lamella.Evidence;

/// <summary>Describes how the models were trained that the federated one is compared with.</summary>
internal sealed class BaselineTrainingText(ReportView view)
{
    private readonly StudyProtocol protocol = view.Protocol;
    private readonly BaselineSpec baselines =
        view.IsSimulated ? view.Protocol.Baselines : Capability.WithoutSkipped(view.Protocol.Baselines);

    public IEnumerable<string> Describe()
    {
        if (view.Setting.IsTest)
            return [];
        if (protocol.IsPrivate)
            return ["No other model was trained."];
        if (!view.IsOneCohort)
            return DescribeRivals().Append(DescribeChance());

        var drawn = protocol.Plan.HasNetwork ? "the folds, the initial weights, the batches and dropout" : "the folds";
        return protocol.Split is CrossValidation ? [$"A seed decides {drawn}."] : [];
    }

    private IEnumerable<string> DescribeRivals()
    {
        var models = new List<string>();
        if (baselines.Local || baselines.Ensemble)
            models.Add("each hospital\u2019s own model");
        if (baselines.Pooled && !view.IsLocal)
            models.Add("a model of all hospitals\u2019 pooled patients");
        if (models.Count > 0)
        {
            var verb = models.Count > 1 ? "were" : "was";
            var training = protocol.Plan.HasRegression ? DescribeFit() : DescribeSteps();
            yield return $"For comparison, {ReportFormat.List(models)} {verb} {training}.";
        }

        if (baselines.Ensemble)
        {
            var scaling = protocol.Task is SurvivalTask ? ", each standardised on the patients on whom it was trained" : "";
            yield return $"The ensemble is the mean of the predictions of the hospitals\u2019 own models{scaling}.";
        }
    }

    private string DescribeFit()
    {
        var choosesRidge = protocol.Plan.Methods[0].ChoosesRidge;
        var text = $"the same regression with the same {(choosesRidge ? "choice of penalties" : "penalty")}";
        if (protocol.Plan.PerturbsGradients && !view.IsLocal)
            text += ", on all columns and without secret weights or noise";
        if (!choosesRidge)
            text += ", until no weight changed by more than 1e-7";
        return $"fitted as {text}";
    }

    private string DescribeSteps()
    {
        var training = protocol.Training;
        var length = baselines.Epochs > 0
            ? TrainingText.DescribePasses(baselines.Epochs)
            : $"{ReportFormat.Count(training.Rounds, "time")} {TrainingText.DescribeRound(training)}";
        var batch = ReportFormat.Count(baselines.Batch > 0 ? baselines.Batch : training.Batch, "patient");
        var optimiser = TrainingText.DescribeOptimiser(baselines.Optimiser ?? training.Optimiser);
        var text = $"trained from the same initial weights with the same loss: {length}, with batches of {batch}; optimiser: {optimiser}";
        return training.EarlyStopping is null ? text : $"{text}; stopped by the same rule";
    }

    /// <summary>Says what a seed decides.</summary>
    private string DescribeChance()
    {
        if (protocol.Plan.HasNetwork)
        {
            var split = protocol.Split is SeededSplit { Seed: null } or CrossValidation ? ", and who is in the test set" : "";
            return $"A seed decides the initial weights, the order of the patients and dropout{split}.";
        }

        if (view.IsLocal)
            return "A seed decides the folds.";
        if (protocol.Plan.PerturbsGradients)
            return "A seed decides who is in the test set, unless the tables do; secret weights are the same under all seeds.";
        return "Such a fit has no chance in it; seeds differ only where the split does.";
    }
}
