namespace Lamella.Worker;

/// <summary>The sample of patients, and of the first layer's weights, on which a network is attacked.</summary>
internal sealed class NetworkTrial
{
    /// <summary>The size of the trial, which runs before every approval. More patients would hide more.</summary>
    private const int MaxPatients = 128, MaxWeights = 4096;

    public NetworkTrial(TrainingMethod method, LocalTrainer trainer, IReadOnlyList<Example> all)
    {
        Method = method;
        Trainer = trainer;

        // In this order, alternate patients form halves with similar outcomes.
        Patients = [.. Draw(all, MaxPatients).OrderBy(patient => patient.Outcome.Value)];
        var manifest = method.Shape.Manifest;
        var (index, layer) = manifest.Parameters.Index().OrderBy(p => p.Item.Shape.Length < 2).First();
        Places = [.. Draw(Enumerable.Range(manifest.Offsets[index], layer.Count), MaxWeights).Order()];
    }

    public TrainingMethod Method { get; }

    public LocalTrainer Trainer { get; }

    public List<Example> Patients { get; }

    /// <summary>Gets the places of the attacked weights among the model's parameters.</summary>
    public int[] Places { get; }

    public static bool IsMember(int patient, int trainingHalf) => patient % 2 == trainingHalf;

    public List<Example> ListMembers(int trainingHalf) => [.. Patients.Where((_, patient) => IsMember(patient, trainingHalf))];

    /// <summary>Creates the first round in which the attacked layer learns.</summary>
    public TrainingJob CreateFirstJob(List<Example> members)
    {
        var training = Method.Model.Training;
        var seed = Method.Model.Seeds[0];
        var draws = new DrawSource(Purposes.Audit);
        var schedule = new BatchSchedule(seed, draws, members.Count, training.Batch);
        var steps = training.RoundSteps > 0 ? training.RoundSteps : training.StepsOf(training.RoundEpochs, schedule);

        // While the clinical part learns alone, the first layer has no gradient.
        var firstStep = Method.Model.Model.ClinicalSteps ?? 0;
        return new TrainingJob
        {
            Weights = Method.Shape.Manifest.InitialWeights(seed),
            Examples = members,
            Schedule = schedule,
            FirstStep = firstStep,
            Steps = Math.Min(steps, Math.Max(1, MaxPatients / training.Batch)),
            TotalSteps = firstStep + ((long)training.Rounds * steps),
            Seed = seed,
            Draws = draws,
        };
    }

    private static IEnumerable<T> Draw<T>(IEnumerable<T> items, int count)
    {
        var shuffled = items.ToArray();
        new RandomStream(0, nameof(NetworkAttack), Purposes.Audit, 0).Shuffle(shuffled.AsSpan());
        return shuffled.Take(count);
    }
}
