namespace Lamella.Worker;

/// <summary>Explains patients by one model, and collects whether its maps stand the test.</summary>
internal sealed class ModelExplanation : IDisposable
{
    /// <summary>Tiles up to which threads wait for one another longer than they compute.</summary>
    private const int SmallBag = 1000;

    /// <summary>Fewer patients of an outcome say nothing about a model.</summary>
    private const int MinOutcome = 5;

    private readonly BagCache bags = new(0);
    private readonly LocalTrainer trainer;
    private readonly PatientExplainer explainer;
    private readonly IReadOnlyList<Example> patients;
    private readonly ExplainedModel model;
    private readonly ExplainedOutcome outcome;
    private readonly double[] outputs;
    private readonly double threshold;
    private readonly List<TileIntervention> needed = [], enough = [];
    private readonly List<double> truth = [];

    public ModelExplanation(ExplainedModel model, StudyProtocol protocol, ExplainedOutcome outcome, IReadOnlyList<Example> patients)
    {
        (this.patients, this.model, this.outcome) = ([.. patients.Select(model.Prepare)], model, outcome);
        var (shape, isLarge) = (UpdateLayout.ShapeOf(protocol), patients.Any(p => ((PatientBag)p.Bag!).Tiles.Count > SmallBag));
        trainer = new LocalTrainer(shape, protocol.Task, protocol.Training,
            options: new LearningOptions { Threads = isLarge ? Environment.ProcessorCount : 1 }, bags: bags);
        explainer = new PatientExplainer(shape, trainer, model.Weights, outcome.Column);
        outputs = explainer.ScoreAll(this.patients);
        Scores = [.. outputs.Select(o => ScoreFor((float)o))];

        // Where there are no two answers, results are high or low beside those of the other patients.
        threshold = outcome.Task is BinaryTask ? 0 : outputs.Order().ElementAt(outputs.Length / 2);
    }

    /// <summary>Gets the results as readers know them.</summary>
    public double[] Scores { get; }

    /// <summary>Gets a patient's result with other tiles, as readers know it.</summary>
    public double ScoreOf(int patient, ReadOnlyMemory<float> tiles) => ScoreFor((float)explainer.ScoreOf(patients[patient], tiles));

    /// <summary>Gets the contribution of each tile of a patient and the attention to it.</summary>
    public TileExplanation Explain(int patient, byte[]? labels)
    {
        var explanation = explainer.Explain(patients[patient]);
        if (labels is not null && RocAuc.Of(explanation.Contributions, [.. labels.Select(l => l > 0 ? 1f : 0f)]) is { } auc)
            truth.Add(auc);
        return explanation;
    }

    /// <summary>Tests a patient's map by interventions.</summary>
    public ProofCurves Test(int patient, float[] contributions)
    {
        if (contributions.Length < 2)
            return new ProofCurves(null, null);
        var isHigh = outputs[patient] >= threshold;
        var seed = (ulong)patient;
        needed.Add(TileIntervention.Necessity(explainer, patients[patient], contributions, isHigh, seed));

        // The other patient has the opposite answer, and as clear a one; a model may give all patients the same.
        var opposite = Enumerable.Range(0, outputs.Length).Where(i => (outputs[i] >= threshold) != isHigh).ToList();
        if (opposite.Count > 0)
        {
            var other = patients[opposite.MinBy(i => Math.Abs(outputs[i] - ((2 * threshold) - outputs[patient])))];
            enough.Add(TileIntervention.Sufficiency(explainer, patients[patient], contributions, isHigh,
                other with { Fold = patients[patient].Fold }, seed));
        }

        return new ProofCurves(Average([needed[^1]]), opposite.Count > 0 ? Average([enough[^1]]) : null);
    }

    public void Dispose()
    {
        trainer.Dispose();
        bags.Dispose();
    }

    private static ProofCurve? Average(List<TileIntervention> tests)
    {
        double[] Mean(Func<TileIntervention, ImmutableArray<double>> curve) =>
            [.. tests[0].Shares.Select((_, i) => Math.Round(tests.Average(test => curve(test)[i]), 4))];
        return tests.Count == 0 ? null : new ProofCurve([.. tests[0].Shares], Mean(test => test.Relevant), Mean(test => test.Random));
    }

    private double ScoreFor(float output) => Math.Round(OutputScores.Of(outcome.Task, [output])[0], 4);

    /// <summary>Gets whether marked tiles speak for a high result; null without marks.</summary>
    public bool? IsMarkedFor => truth.Count == 0 ? null : truth.Average() >= 0.5;

    /// <summary>Sums up the tests.</summary>
    /// <param name="isMarkedFor">Whether marked tiles speak for a high result in the main model.</param>
    public FaithfulnessTest Prove(bool? isMarkedFor) =>
        new(model.Name, MeanInterval.Of(needed.ConvertAll(n => n.Gain)), MeanInterval.Of(enough.ConvertAll(n => n.Gain)),
            new ProofCurves(Average(needed), Average(enough)),
            MeanInterval.Of(truth.ConvertAll(auc => isMarkedFor is false ? 1 - auc : auc))?.Within(MetricNames.Auc))
        {
            Marked = truth.Count,
            Accuracy = GetAccuracy(),
            InStudy = model.InStudy,
            ChangedWithout = ChangedAnswers.Of(needed, threshold),
            ChangedWith = ChangedAnswers.Of(enough, threshold),
        };

    /// <summary>Gets AUC or C-index over the patients whose outcome is known; null for other tasks, and for few of an outcome.</summary>
    private double? GetAccuracy()
    {
        var known = patients.Zip(outputs).Where(p => !float.IsNaN(p.First.Outcome.Value)).ToList();
        float[] results = [.. known.Select(p => (float)p.Second)], values = [.. known.Select(p => outcome.ValueOf(p.First.Outcome))];
        return values.CountBy(v => v == 1).Count(count => count.Value >= MinOutcome) < 2 ? null : outcome.Task switch
        {
            BinaryTask => RocAuc.Of(results, values),
            SurvivalTask => ConcordanceIndex.Of([.. known.Select(p => p.First.Outcome.Time)], values, results),
            _ => null,
        };
    }
}
