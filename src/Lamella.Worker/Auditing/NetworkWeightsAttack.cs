namespace Lamella.Worker;

/// <summary>
/// Attacks the final weights of a network. What its first layer has learned is roughly a sum of the gradients of the members' outputs,
/// each times her residual. The attacker computes these gradients at the final weights, and solves for each one's share.
/// </summary>
internal static class NetworkWeightsAttack
{
    /// <summary>The most patients that all batches of a trial have together. A longer schedule is compressed to that.</summary>
    private const int MaxVisits = 768;

    /// <summary>It is large, because the gradients have changed during the training.</summary>
    private const double InformedPenalty = 0.1;

    /// <summary>Trains on each half of the sample in turn, while the other half are outsiders.</summary>
    public static WeightFindings Run(NetworkTrial trial)
    {
        var findings = new WeightFindings(trial.Method.Model.Task, trial.Patients);
        Attack(trial, trainingHalf: 0, findings);
        Attack(trial, trainingHalf: 1, findings);
        return findings;
    }

    private static void Attack(NetworkTrial trial, int trainingHalf, WeightFindings findings)
    {
        var job = CreateWholeTraining(trial, trainingHalf);
        var weights = trial.Trainer.Train(job).Weights;

        // The initial weights follow from the public seed.
        var kept = KnownDecay.GetKeptShare(trial.Method.Optimiser, job);
        var learned = Array.ConvertAll(trial.Places, place => weights[place] - (kept * job.Weights.Span[place]));
        var gradients = trial.Trainer.GetOutputGradients(weights, trial.Patients, trial.Places, job.Draws);
        if (trial.Method.Optimiser.Kind != OptimiserKind.Sgd)
            ScaleLikeAdam(gradients);

        var outputs = trial.Method.Shape.Outputs;
        var residuals = ComputeResiduals(trial, weights);
        bool[] isMember = [.. trial.Patients.Select((_, patient) => NetworkTrial.IsMember(patient, trainingHalf))];
        var gram = ShareSolver.ComputeGram(gradients);
        var products = Array.ConvertAll(gradients, gradient => Vectors.Dot(gradient, learned));
        foreach (var penalty in WeightFindings.Penalties)
        {
            var shares = new ShareSolver(gram, penalty).Solve(products);
            findings.AddShares(penalty, [.. shares.Chunk(outputs)], residuals, isMember);
        }

        double[][] descents = [.. gradients.Chunk(outputs).Zip(residuals, ComputeDescent)];
        var informed = new ShareSolver(ShareSolver.ComputeGram(descents), InformedPenalty);
        findings.AddInformedShares(informed.Solve(Array.ConvertAll(descents, descent => Vectors.Dot(descent, learned))), isMember);
    }

    private static TrainingJob CreateWholeTraining(NetworkTrial trial, int trainingHalf)
    {
        var first = trial.CreateFirstJob(trial.ListMembers(trainingHalf));
        var maxSteps = Math.Max(1, MaxVisits / trial.Method.Model.Training.Batch);
        var steps = (int)Math.Min(maxSteps, first.TotalSteps - first.FirstStep);
        return first with { Steps = steps, TotalSteps = first.FirstStep + steps };
    }

    /// <summary>Adam divides each slope by its usual size. A model lacks these sizes, so the candidates' gradients stand in.</summary>
    private static void ScaleLikeAdam(double[][] gradients)
    {
        for (var place = 0; place < gradients[0].Length; place++)
        {
            var size = Math.Sqrt(gradients.Sum(gradient => gradient[place] * gradient[place]));
            if (size == 0)
                continue;
            foreach (var gradient in gradients)
                gradient[place] /= size;
        }
    }

    /// <summary>Computes minus the slopes of the loss [patient][output].</summary>
    private static double[][] ComputeResiduals(NetworkTrial trial, float[] weights)
    {
        var model = trial.Method.Model;
        var predicted = trial.Trainer.Predict(weights, trial.Patients);
        Outcome[] outcomes = [.. trial.Patients.Select(patient => patient.Outcome)];
        var slopes = new float[predicted.Length];
        TaskLosses.Create(model.Task, model.Training.ClassWeights).Evaluate(predicted, outcomes, 1, slopes);
        return [.. slopes.Select(slope => -(double)slope).Chunk(trial.Method.Shape.Outputs)];
    }

    /// <summary>Computes the direction in which a patient's loss falls, by the chain rule.</summary>
    private static double[] ComputeDescent(double[][] gradients, double[] residuals)
    {
        var descent = new double[gradients[0].Length];
        foreach (var (output, gradient) in gradients.Index())
            Vectors.AddMultiple(residuals[output], gradient, descent);
        return descent;
    }
}
