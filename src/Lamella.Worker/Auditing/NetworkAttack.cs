using System.Numerics.Tensors;

namespace Lamella.Worker;

/// <summary>
/// Reads outcomes from the rounds of a model that takes local steps, and recognises its members. A round changes the first layer by about
/// the sum of each member's residual times the gradient of her output. That gradient needs only her predictors, so least squares finds the
/// residuals, whose sign is the outcome. Each half of a sample of patients trains in turn, while the other half are outsiders.
/// </summary>
/// <remarks>
/// The small sample overstates what one round of a large study reveals. The result has a sampling error of about 5 points.
/// </remarks>
internal sealed class NetworkAttack(NetworkTrial trial)
{
    /// <summary>The length of the trial, which runs before every approval. More rounds would reveal more.</summary>
    private const int MaxRounds = 3;

    /// <summary>Directions in which the gradients vary by less than this share of their mean square count as noise.</summary>
    private const double NoiseShare = 0.01;

    private readonly TrainingMethod method = trial.Method;
    private readonly List<Example> patients = trial.Patients;

    /// <summary>Whether any output has depended on the attacked layer. Otherwise the guesses are blind.</summary>
    private bool hasGradients;

    private int Outputs => method.Shape.Outputs;

    /// <summary>Attacks the first rounds, and then the final weights; returns null without patients.</summary>
    public static MembershipRisk? TryMeasure(TrainingMethod method, IReadOnlyList<Example> patients)
    {
        if (patients.Count == 0)
            return null;
        using var trainer = new LocalTrainer(method.Shape, method.Model.Task, method.Model.Training, method.Optimiser);
        var trial = new NetworkTrial(method, trainer, patients);
        var attack = new NetworkAttack(trial);
        var scores = new MemberScores();
        var guesses = new OutcomeGuesses();
        var untried = new MembershipRisk(patients.Count, FromSums: null, FromModel: null) { HasUntriedModel = true };
        try
        {
            attack.AddScores(trainingHalf: 0, scores, guesses);
            attack.AddScores(trainingHalf: 1, scores, guesses);
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.TrainingDiverged)
        {
            return untried;
        }

        if (!attack.hasGradients)
            return untried;
        var outcomes = guesses.ToRiskAboveChance(attack.Outputs);
        var risk = new MembershipRisk(patients.Count, FromSums: null, FromModel: null) { WorstOutcomes = outcomes };
        if (patients.Count < MembershipRisk.MinPatients)
            return risk;
        return WeightFindings.AddTo(risk, scores.GetPercentFound(), () => NetworkWeightsAttack.Run(trial));
    }

    /// <summary>Explains a change as a weighted sum of gradients. There are few of these, so their Gram matrix is solved.</summary>
    private static double[] Solve(double[][] gradients, double[] change)
    {
        var gram = ShareSolver.ComputeGram(gradients);
        var noise = NoiseShare * gram.Select((row, i) => row[i]).Average();
        if (noise is not > 0)
            return new double[gradients.Length];
        foreach (var row in gram)
            TensorPrimitives.Divide(row, noise, row);
        var projected = Array.ConvertAll(gradients, gradient => Vectors.Dot(gradient, change));
        return Array.ConvertAll(new RowSolver(gram, ridge: 1).Solve(projected), weight => weight / noise);
    }

    private void AddScores(int trainingHalf, MemberScores scores, OutcomeGuesses guesses)
    {
        var residuals = EstimateResiduals(trial.ListMembers(trainingHalf));
        var classes = OutcomeGuesses.ListClasses(method.Model.Task, patients);
        foreach (var (i, own) in residuals.Chunk(Outputs).Index())
        {
            var byClass = OutcomeGuesses.SpreadOverClasses(own);
            var isMember = NetworkTrial.IsMember(i, trainingHalf);
            scores.Add(byClass[classes[i]], isMember);
            guesses.Add(Array.IndexOf(byClass, byClass.Max()), classes[i], isMember);
        }
    }

    /// <summary>Trains on the members, and adds up everybody's estimated residuals over the rounds [patients, outputs].</summary>
    private double[] EstimateResiduals(List<Example> members)
    {
        var residuals = new double[patients.Count * Outputs];
        if (members.Count == 0)
            return residuals;
        var job = trial.CreateFirstJob(members);
        for (var round = 0; round < Math.Min(MaxRounds, method.Model.Training.Rounds); round++)
        {
            var result = trial.Trainer.Train(job);
            float[] midway = [.. result.Weights.Select((after, i) => (job.Weights.Span[i] + after) / 2)];
            var gradients = trial.Trainer.GetOutputGradients(midway, patients, trial.Places, job.Draws);
            hasGradients |= gradients.Any(gradient => Vectors.GetLength(gradient) > 0);
            TensorPrimitives.Add(residuals, Solve(gradients, UndoOptimiser(job, result)), residuals);
            var state = method.Optimiser.KeepState ? result.State : null;
            job = job with { Weights = result.Weights, State = state, FirstStep = job.FirstStep + job.Steps };
        }

        return residuals;
    }

    /// <summary>Gets a round's change without the weight decay, times the roots of Adam's second moments, which drafts publish.</summary>
    private double[] UndoOptimiser(TrainingJob job, TrainingResult result)
    {
        var kept = KnownDecay.GetKeptShare(method.Optimiser, job);
        return Array.ConvertAll(trial.Places, place =>
        {
            var root = result.State.Second.Length == 0 ? 1 : Math.Sqrt(result.State.Second[place]);
            return root * (result.Weights[place] - (kept * job.Weights.Span[place]));
        });
    }
}
