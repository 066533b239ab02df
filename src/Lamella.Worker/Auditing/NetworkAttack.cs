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
internal sealed class NetworkAttack
{
    /// <summary>The size of the trial, which runs before every approval. More patients would hide more, more rounds reveal more.</summary>
    private const int MaxPatients = 128, MaxRounds = 3, MaxWeights = 4096;

    /// <summary>Directions in which the gradients vary by less than this share of their mean square count as noise.</summary>
    private const double NoiseShare = 0.01;

    private readonly TrainingMethod method;
    private readonly LocalTrainer trainer;
    private readonly List<Example> patients;
    private readonly int[] places;

    /// <summary>Whether any output has depended on the attacked layer. Otherwise the guesses are blind.</summary>
    private bool hasGradients;

    private NetworkAttack(TrainingMethod method, LocalTrainer trainer, IReadOnlyList<Example> all)
    {
        this.method = method;
        this.trainer = trainer;

        // In this order, alternate patients form halves with similar outcomes.
        patients = [.. Draw(all, MaxPatients).OrderBy(patient => patient.Outcome.Value)];
        var manifest = method.Shape.Manifest;
        var (index, layer) = manifest.Parameters.Index().OrderBy(p => p.Item.IsLocal).ThenBy(p => p.Item.Shape.Length < 2).First();
        places = [.. Draw(Enumerable.Range(manifest.Offsets[index], layer.Count), MaxWeights).Order()];
    }

    private int Outputs => method.Shape.Outputs;

    /// <summary>Attacks the first rounds; returns null without patients.</summary>
    public static MembershipRisk? TryMeasure(TrainingMethod method, IReadOnlyList<Example> patients)
    {
        if (patients.Count == 0)
            return null;
        using var trainer = new LocalTrainer(method.Shape, method.Model.Task, method.Model.Training, method.Optimiser);
        var attack = new NetworkAttack(method, trainer, patients);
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
        int? recognised = patients.Count < MembershipRisk.MinPatients ? null : scores.GetPercentFound();
        var outcomes = guesses.ToRisk();
        // What chance adds to one half it takes from the other, so outsiders can score below guessing, which is always open to an attacker.
        var guessing = 100 / Math.Max(2, attack.Outputs);
        if (outcomes is not null)
            outcomes = outcomes with { OfOthers = Math.Max(outcomes.OfOthers, guessing) };
        return new MembershipRisk(patients.Count, recognised, FromModel: null) { WorstOutcomes = outcomes };
    }

    private static IEnumerable<T> Draw<T>(IEnumerable<T> items, int count)
    {
        var shuffled = items.ToArray();
        new RandomStream(0, nameof(NetworkAttack), Purposes.Audit, 0).Shuffle(shuffled.AsSpan());
        return shuffled.Take(count);
    }

    /// <summary>Explains a change as a weighted sum of gradients. There are few of these, so their Gram matrix is solved.</summary>
    private static double[] Solve(double[][] gradients, double[] change)
    {
        var gram = ComputeGram(gradients);
        var noise = NoiseShare * gram.Select((row, i) => row[i]).Average();
        if (noise is not > 0)
            return new double[gradients.Length];
        foreach (var row in gram)
            TensorPrimitives.Divide(row, noise, row);
        var projected = Array.ConvertAll(gradients, gradient => TensorPrimitives.Dot<double>(gradient, change));
        return Array.ConvertAll(new RowSolver(gram, ridge: 1).Solve(projected), weight => weight / noise);
    }

    /// <summary>Computes the inner products of all rows, each pair once.</summary>
    private static double[][] ComputeGram(double[][] rows)
    {
        var gram = Array.ConvertAll(rows, _ => new double[rows.Length]);
        for (var i = 0; i < rows.Length; i++)
        {
            for (var j = 0; j <= i; j++)
            {
                gram[i][j] = TensorPrimitives.Dot<double>(rows[i], rows[j]);
                gram[j][i] = gram[i][j];
            }
        }

        return gram;
    }

    private void AddScores(int trainingHalf, MemberScores scores, OutcomeGuesses guesses)
    {
        var residuals = EstimateResiduals([.. patients.Where((_, i) => i % 2 == trainingHalf)]);
        var cut = method.Model.Task is RegressionTask ? patients.Average(patient => patient.Outcome.Value) : 0;
        foreach (var (i, own) in residuals.Chunk(Outputs).Index())
        {
            // A single output speaks for the upper of two classes.
            var value = patients[i].Outcome.Value;
            var outcome = Outputs > 1 ? (int)value : Convert.ToInt32(value > cut);
            var byClass = Outputs > 1 ? own : [-own[0], own[0]];
            var isMember = i % 2 == trainingHalf;
            scores.Add(byClass[outcome], isMember);
            guesses.Add(Array.IndexOf(byClass, byClass.Max()), outcome, isMember);
        }
    }

    /// <summary>Trains on the members, and adds up everybody's estimated residuals over the rounds [patients, outputs].</summary>
    private double[] EstimateResiduals(List<Example> members)
    {
        var residuals = new double[patients.Count * Outputs];
        if (members.Count == 0)
            return residuals;
        var job = CreateFirstJob(members);
        for (var round = 0; round < Math.Min(MaxRounds, method.Model.Training.Rounds); round++)
        {
            var result = trainer.Train(job);
            float[] midway = [.. result.Weights.Select((after, i) => (job.Weights.Span[i] + after) / 2)];
            var gradients = trainer.GetOutputGradients(midway, patients, places, job.Draws);
            hasGradients |= gradients.Any(gradient => TensorPrimitives.SumOfSquares<double>(gradient) > 0);
            TensorPrimitives.Add(residuals, Solve(gradients, UndoOptimiser(job, result)), residuals);
            var state = method.Optimiser.KeepState ? result.State : null;
            job = job with { Weights = result.Weights, State = state, FirstStep = job.FirstStep + job.Steps };
        }

        return residuals;
    }

    private TrainingJob CreateFirstJob(List<Example> members)
    {
        var training = method.Model.Training;
        var seed = method.Model.Seeds[0];
        var draws = new DrawSource(Purposes.Audit);
        var schedule = new BatchSchedule(seed, draws, members.Count, training.Batch);
        var steps = training.RoundSteps > 0 ? training.RoundSteps : training.StepsOf(training.RoundEpochs, schedule);

        // While the clinical part learns alone, the first layer has no gradient.
        var firstStep = method.Model.Model.ClinicalSteps ?? 0;
        return new TrainingJob
        {
            Weights = method.Shape.Manifest.InitialWeights(seed),
            Examples = members,
            Schedule = schedule,
            FirstStep = firstStep,
            Steps = Math.Min(steps, Math.Max(1, MaxPatients / training.Batch)),
            TotalSteps = firstStep + ((long)training.Rounds * steps),
            Seed = seed,
            Draws = draws,
        };
    }

    /// <summary>Gets a round's change without the weight decay, times the roots of Adam's second moments, which drafts publish.</summary>
    private double[] UndoOptimiser(TrainingJob job, TrainingResult result)
    {
        var kept = KnownDecay.GetKeptShare(method.Optimiser, job);
        return Array.ConvertAll(places, place =>
        {
            var root = result.State.Second.Length == 0 ? 1 : Math.Sqrt(result.State.Second[place]);
            return root * (result.Weights[place] - (kept * job.Weights.Span[place]));
        });
    }
}
