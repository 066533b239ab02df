namespace Lamella.Evidence;

/// <summary>Describes how the federated models were trained.</summary>
internal static class TrainingText
{
    public static IEnumerable<string> Describe(ReportView view)
    {
        var protocol = view.Protocol;
        if (view.Setting.IsTest)
            return [$"The study trained nothing: it tested a finished model, whose weights have the SHA-256 {protocol.Start!.Model}."];
        if (protocol.IsPrivate)
            return [DescribePrivate(protocol)];
        if (!view.IsLocal)
            return DescribeFederated(protocol);

        var combining = protocol.Plan.Methods.Where(method => !method.IsRegression && !method.IsPlainAverage);
        var plain = combining.Select(method =>
            $"On one computer there were no updates to combine, so the strategy {method.Name} trained in plain steps.");
        return DescribeLocal(protocol.ForOneComputer(protocol.Strategies[0])).Concat(plain);
    }

    private static string DescribePrivate(StudyProtocol protocol)
    {
        var method = (PrivateTraining)protocol.Plan.Methods[0];
        var rounds = $"The model was fitted from sums with noise, in {method.Schedule.Rounds} rounds.";
        const string Table = "inputs were centred, whitened with a ridge penalty, and weighted by their covariance with the outcome.";
        const string Weights = "Gradient descent on the loss then gave the intercept and the weight of each score.";
        var hasBoth = method.Schedule.Clinical is not null;
        if (!method.IsNetwork)
            return $"{rounds} {(hasBoth ? "Slides and clinical data each got a score: their" : "The")} {Table} {Weights}";

        var clinical = hasBoth ? $" The clinical data got a score of their own: their {Table}" : "";
        return $"{rounds} The tiles were centred, and the directions in which patients differ most were shortened. The attention started "
            + $"towards unusual tiles. The network then took {AttentionSteps.Steps} steps of gradient descent with momentum over all "
            + $"training patients, each with a clipped gradient, and is the mean of the second half of them.{clinical} {Weights}";
    }

    /// <summary>Describes what all strategies share, then each strategy.</summary>
    private static List<string> DescribeFederated(StudyProtocol protocol)
    {
        var sentences = new List<string>();
        if (protocol.Start is { } start)
            sentences.Add($"Training started from a finished model, whose weights have the SHA-256 {start.Model}.");
        if (protocol.Plan.HasNetwork)
        {
            sentences.AddRange(DescribeSteps(protocol.Training, protocol.Setting));
            sentences.AddRange(DescribeStopping(protocol));
        }

        sentences.AddRange(protocol.Plan.Methods.Select(DescribeMethod));
        return sentences;
    }

    /// <summary>Describes how a local study has fitted its model.</summary>
    private static IEnumerable<string> DescribeLocal(StudyProtocol protocol)
    {
        var method = protocol.Plan.Methods[0];
        if (method.IsRegression)
            return [$"It was fitted with L-BFGS (Liu and Nocedal 1989) on all training patients{DescribePenalty(method)}"];

        // Nothing is sent between two rounds, so the optimiser simply continues.
        var optimiser = protocol.Training.Optimiser with { KeepState = true };
        var training = protocol.Training with { Optimiser = optimiser };
        return [.. DescribeSteps(training, protocol.Setting with { IsJoint = false }), .. DescribeStopping(protocol)];
    }

    public static string DescribeRound(TrainingSpec training) =>
        training.RoundSteps > 0 ? ReportFormat.Count(training.RoundSteps, "step") : DescribePasses(training.RoundEpochs);

    public static string DescribePasses(int passes) => $"{ReportFormat.Count(passes, "pass", "passes")} over the training patients";

    public static string DescribeOptimiser(OptimiserSpec optimiser)
    {
        var text = optimiser.Kind switch
        {
            OptimiserKind.Sgd when optimiser.Momentum > 0 => $"SGD with momentum {optimiser.Momentum}",
            OptimiserKind.Sgd => "SGD",
            _ => $"{optimiser.Kind} (beta {optimiser.Beta1}, {optimiser.Beta2})",
        };
        text += $", learning rate {optimiser.LearningRate}";
        if (optimiser.Schedule == Schedule.Cosine)
            text += " falling to 0 along a cosine";
        if (optimiser.WeightDecay > 0)
            text += $", weight decay {optimiser.WeightDecay}";
        if (optimiser is { WeightDecay: > 0, RisingDecay: true })
            text += " at the end, rising evenly from 0";
        return text;
    }

    private static IEnumerable<string> DescribeSteps(TrainingSpec training, StudySetting setting)
    {
        var rounds = DescribeRounds(training.Rounds, canEndEarly: training.EarlyStopping is not null);
        var accumulation = training.Accumulate > 1 ? $", {training.Accumulate} batches a step" : "";
        var place = setting.IfSeveral(" at each hospital");
        var subject = setting.IsJoint ? "Federated training" : "Training";
        yield return $"{subject} took {rounds} of {DescribeRound(training)}{place}, with batches of "
            + $"{ReportFormat.Count(training.Batch, "patient")}{accumulation}.";
        if (training.TilesPerStep is { } tiles)
            yield return $"A step saw at most {tiles:#,0} tiles of a patient, drawn at random.";

        var state = training.Optimiser.KeepState ? "kept" : "reset";
        yield return $"Optimiser: {DescribeOptimiser(training.Optimiser)}; its state is {state} between rounds.";
        if (training.ClipGradient > 0)
            yield return $"Gradients were clipped to norm {training.ClipGradient}.";
    }

    private static string DescribeRounds(int rounds, bool canEndEarly) =>
        (canEndEarly ? "at most " : "") + ReportFormat.Count(rounds, "round");

    private static IEnumerable<string> DescribeStopping(StudyProtocol protocol)
    {
        if (protocol.Training.EarlyStopping is not { } stopping)
            yield break;

        if (protocol.Split is CrossValidation)
            yield return $"In each fold, {100 * stopping.Share:0.#} % of its training patients only validated.";
        else if (stopping.Share > 0)
            yield return $"Each hospital set aside {100 * stopping.Share:0.#} % of its training patients.";

        var earliest = stopping.MinRounds is { } first ? $", but not before round {first}" : "";
        yield return "Training stopped when the mean loss on the validation patients had not improved for "
            + $"{ReportFormat.Count(stopping.Patience, "round")}{earliest}, and the model of the best round was used.";
    }

    private static string DescribeMethod(TrainingMethod method)
    {
        var text = $"{method.Name}: {method.Spec.Describe()}";
        if (method.IsRegression)
            return $"{text}, {DescribeRegression(method)}";

        if (method.Spec.Rounds is { } rounds)
            text += $"; {ReportFormat.Count(rounds, "round")}";
        if (method.Spec.Optimiser is { } optimiser)
            text += $"; optimiser: {DescribeOptimiser(optimiser)}";
        return $"{text}.";
    }

    private static string DescribeRegression(TrainingMethod method)
    {
        var rounds = DescribeRounds(RunLength.Visits(method.Model, method.Spec), method.EndsWhenConverged);
        var text = $"{rounds} of one gradient each, without batches or a learning rate";
        if (method.Model.Training.EarlyStopping is not null)
            text += "; patients of the validation sets were left out";

        return text + DescribePenalty(method);
    }

    private static string DescribePenalty(TrainingMethod method)
    {
        var ridge = method.ChoosesRidge ? "ridge penalties" : $"ridge penalty {method.Regression!.RidgeFor(method.Shape):0.#####}";
        var text = $"; {ridge} on half the sum of squared weights, beside the sum of the patients\u2019 losses";
        if (method.Model.Task is SurvivalTask { Loss: not CoxLoss.Exponential })
            text += method.Model.Setting.IfSeveral("; each hospital has its own baseline hazard");
        if (method.RidgeChoice is not { } choice)
            return $"{text}.";

        var penalties = choice.Strengths.Select(strength =>
            strength.Clinical > 0 ? $"{strength.SlideColumn} with {strength.Clinical} on clinical variables" : $"{strength.SlideColumn}");
        var judged = method.Regression!.BlendRidge is true ? "weighed" : "chose between";
        return $"{text}. Each fold {judged} these penalties for a column of the slides: {string.Join(", ", penalties)}; otherwise "
            + $"clinical variables had {LbfgsSpec.ColumnRidge} for each of their columns. {choice.Description}";
    }
}
