namespace Lamella.Worker;

/// <summary>Scores and explains some patients by all models of a page, and collects what its index says about their maps.</summary>
/// <param name="models">The models; the first is the main one.</param>
internal sealed class ExplainedPatients(StudyProtocol protocol, IReadOnlyList<ExplainedModel> models, ExplainedOutcome outcome,
    IReadOnlyList<Example> patients) : IDisposable
{
    private readonly List<ModelExplanation> explained =
        [.. models.Select(m => new ModelExplanation(m, m.Protocol ?? protocol, outcome, patients))];

    private readonly List<double>[] range = [.. models.Select(_ => new List<double>())];
    private readonly List<double>[] attentionRange = [.. models.Select(_ => new List<double>())];

    /// <summary>Gets the contribution at which the main model's colours end, after the patients were explained.</summary>
    public double MainRange => EndOf(range[0]);

    /// <summary>Gets whether a patient who trains is explained by the model of a fold that lacks her.</summary>
    public static bool IsHeldOut(StudyProtocol protocol, Example patient) => FoldFits.AveragesFolds(protocol) && patient.Fold is not null;

    /// <summary>Lists the patients with their results.</summary>
    public IEnumerable<CaseEntry> ListEntries() => patients.Select((p, i) =>
        new CaseEntry(p.PatientId, outcome.Of(p.Outcome), [.. explained.Select(m => m.Scores[i])],
            TrainedModel.IsUnlike(protocol, p) is true));

    /// <summary>Gets each model's map of a patient.</summary>
    public List<TileExplanation> Explain(int patient, FeatureBag tiles)
    {
        var explanations = explained.ConvertAll(m => m.Explain(patient, tiles.TileLabels));
        for (var m = 0; m < range.Length; m++)
        {
            range[m].AddRange(explanations[m].Contributions.Select(c => Math.Abs((double)c * tiles.Count)));
            attentionRange[m].AddRange(explanations[m].Attention?.Select(a => (double)a * tiles.Count) ?? []);
        }

        return explanations;
    }

    /// <summary>Gets each model's result with some of a patient's tiles.</summary>
    public double[] Score(int patient, FeatureBag tiles, IReadOnlyList<int> kept)
    {
        var rows = GC.AllocateUninitializedArray<float>(kept.Count * tiles.Dimension);
        for (var i = 0; i < kept.Count; i++)
            tiles.Row(kept[i]).CopyTo(rows.AsSpan(i * tiles.Dimension));
        return [.. explained.Select(m => m.ScoreOf(patient, rows))];
    }

    /// <summary>Tests each model's map of a patient by interventions.</summary>
    public ImmutableArray<ProofCurves> Test(int patient, List<TileExplanation> maps) =>
        [.. explained.Zip(maps, (m, map) => m.Test(patient, map.Contributions))];

    /// <summary>Creates the index, after the patients were explained and tested.</summary>
    /// <param name="whose">Whose patients these are, as a sentence for readers.</param>
    public CaseIndex ToIndex(string whose)
    {
        var fitted = patients.Any(p => IsHeldOut(protocol, p))
            ? " Each is explained by the model of their fold, which never saw them."
            : protocol.Plan.Methods[0].HasFinalFit ? " The model was fitted to all training patients of the study." : "";
        if (models.Any(model => model.IsSibling && FoldFits.AveragesFolds(model.Protocol!) != FoldFits.AveragesFolds(protocol)))
            fitted = string.Concat(models.Select(DescribeFit));

        return new CaseIndex(protocol.Title, $"{StudyLimits.Research} {protocol.Caution} {whose}{fitted}".Trim(), outcome.Output,
            outcome.Classes, explained[0].IsMarkedFor, [.. explained.Select(m => m.Prove(explained[0].IsMarkedFor))],
            [.. range.Select(EndOf)], [.. ListEntries()])
        {
            Clinical = protocol.Inputs.Clinical,
            AttentionRange = [.. attentionRange.Select(r => r.Count == 0 ? (double?)null : EndOf(r))],
            Tested = patients.Count,
            Known = patients.Count(p => outcome.Of(p.Outcome).Length > 0),
            Positives = patients.Count(p => outcome.ValueOf(p.Outcome) == 1),
        };
    }

    public void Dispose() => explained.ForEach(m => m.Dispose());

    private string DescribeFit(ExplainedModel model) => FoldFits.AveragesFolds(model.Protocol ?? protocol)
        ? $" {model.Name}: each patient is explained by the model of their fold, which never saw them."
        : $" {model.Name}: the model was fitted to all training patients.";

    /// <summary>Gets the value at which colours end: a few tiles may have more.</summary>
    private static double EndOf(List<double> values) => values.Order().ElementAt((int)(0.99 * (values.Count - 1)));
}
