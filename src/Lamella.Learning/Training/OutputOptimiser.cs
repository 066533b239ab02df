namespace Lamella.Learning;

/// <summary>
/// Gives the parameters that are added up to a head's outputs steps of their own size: <see cref="ModelSpec.ClinicalSpeed"/> and
/// <see cref="ModelSpec.OutcomeScale"/>, and applies <see cref="ModelSpec.ClinicalSteps"/> and <see cref="ModelSpec.ClinicalPenalty"/>.
/// The inner optimiser sees the model as if the outcome were standardised; stored weights keep the outcome's unit, so that nothing else
/// needs to know.
/// </summary>
internal sealed class OutputOptimiser : IOptimiser
{
    private readonly IOptimiser inner;
    private readonly float spread;
    private readonly int slideWeights;
    private readonly int firstClinical;
    private readonly double? clinicalPenalty;

    /// <summary>Whether the clinical part is exempt from weight decay, so that it can stand alone.</summary>
    private readonly bool isExempt;
    private readonly List<(int At, float Centre, float Speed)> values = [];
    private readonly float[] before;

    private long heldSteps;

    private OutputOptimiser(IOptimiser inner, OptimiserSpec spec, ModelShape shape, long firstStep)
    {
        var (typical, usual) = shape.Spec?.OutcomeScale ?? new OutcomeScale(0, 1);
        (this.inner, spread) = (inner, (float)usual);
        var speed = shape.Spec?.ClinicalSpeed ?? 1;
        Add($"{shape.OutputLayer}.weight", 0, 1);
        (slideWeights, heldSteps) = (values.Count, (shape.Spec?.ClinicalSteps ?? 0) - firstStep);
        Add($"{shape.OutputLayer}.bias", typical, speed);
        firstClinical = values.Count;
        clinicalPenalty = shape.Spec?.ClinicalPenalty;
        Add(ModelShape.LateFusionWeight, 0, speed);
        before = new float[values.Count];
        isExempt = shape.Spec?.ClinicalSteps is not null && spec.Kind == OptimiserKind.AdamW;

        void Add(string name, double centre, double factor) => values.AddRange(
            from parameter in shape.Manifest.Parameters.Index()
            where parameter.Item.Name == name
            from at in Enumerable.Range(shape.Manifest.Offsets[parameter.Index], parameter.Item.Count)
            select (at, (float)centre, (float)factor));
    }

    /// <summary>Wraps an optimiser if the head has such settings.</summary>
    public static IOptimiser Around(IOptimiser inner, OptimiserSpec spec, ModelShape shape, long firstStep) =>
        shape.Spec is null or { ClinicalSpeed: null, ClinicalSteps: null, ClinicalPenalty: null, OutcomeScale: null } ? inner
            : new OutputOptimiser(inner, spec, shape, firstStep);

    public OptimiserState State() => inner.State();

    public void Step(Span<float> weights, Span<float> gradient, double rate, double weightDecay)
    {
        foreach (ref var slope in spread == 1 ? [] : gradient)
            slope /= spread * spread;
        foreach (var (i, (at, centre, _)) in values.Index())
        {
            before[i] = weights[at] = (weights[at] - centre) / spread;
            gradient[at] *= spread;
        }

        AddClinicalPenalty(gradient);
        inner.Step(weights, gradient, rate, weightDecay);
        for (var i = slideWeights; i < values.Count && isExempt && weightDecay > 0; i++)
            weights[values[i].At] += (float)(rate * weightDecay) * before[i];
        foreach (var (i, (at, centre, speed)) in values.Index())
            weights[at] = centre + (spread * (before[i] + (speed * (weights[at] - before[i]))));
        if (heldSteps-- <= 0)
            return;
        foreach (var (at, _, _) in values.Take(slideWeights))
            weights[at] = 0;
    }

    /// <summary>
    /// Adds the slope of penalty s² / 2 log(1 + (w / s)²), which is a Student prior. A ridge that silenced idle predictors would also
    /// weaken a strong one.
    /// </summary>
    private void AddClinicalPenalty(Span<float> gradient)
    {
        if (clinicalPenalty is not { } penalty)
            return;
        for (var i = firstClinical; i < values.Count; i++)
        {
            var relative = before[i] / ModelSpec.SmallClinicalWeight;
            gradient[values[i].At] += (float)(penalty * before[i] / (1 + (relative * relative)));
        }
    }
}
