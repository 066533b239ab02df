namespace Lamella.Learning;

/// <summary>
/// Gives the parameters that are added up to a head's outputs steps of their own size: <see cref="ModelSpec.ClinicalSpeed"/> and
/// <see cref="ModelSpec.OutcomeScale"/>, and applies <see cref="ModelSpec.ClinicalSteps"/>. The inner optimiser sees the model as if the
/// outcome were standardised; stored weights keep the
/// outcome's unit, so that nothing else needs to know.
/// </summary>
internal sealed class OutputOptimiser : IOptimiser
{
    private readonly IOptimiser inner;
    private readonly float spread;
    private readonly int slideWeights;

    /// <summary>The weight decay from which the clinical part is exempt, so that it can stand alone.</summary>
    private readonly double exempt;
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
        Add(ModelShape.LateFusionWeight, 0, speed);
        before = new float[values.Count];
        exempt = shape.Spec?.ClinicalSteps is not null && spec.Kind == OptimiserKind.AdamW ? spec.WeightDecay : 0;

        void Add(string name, double centre, double factor) => values.AddRange(
            from parameter in shape.Manifest.Parameters.Index()
            where parameter.Item.Name == name
            from at in Enumerable.Range(shape.Manifest.Offsets[parameter.Index], parameter.Item.Count)
            select (at, (float)centre, (float)factor));
    }

    /// <summary>Wraps an optimiser if the head has such settings.</summary>
    public static IOptimiser Around(IOptimiser inner, OptimiserSpec spec, ModelShape shape, long firstStep) =>
        shape.Spec is null or { ClinicalSpeed: null, ClinicalSteps: null, OutcomeScale: null } ? inner
            : new OutputOptimiser(inner, spec, shape, firstStep);

    public OptimiserState State() => inner.State();

    public void Step(Span<float> weights, Span<float> gradient, double rate)
    {
        foreach (ref var slope in spread == 1 ? [] : gradient)
            slope /= spread * spread;
        foreach (var (i, (at, centre, _)) in values.Index())
        {
            before[i] = weights[at] = (weights[at] - centre) / spread;
            gradient[at] *= spread;
        }

        inner.Step(weights, gradient, rate);
        for (var i = slideWeights; i < values.Count && exempt > 0; i++)
            weights[values[i].At] += (float)(rate * exempt) * before[i];
        foreach (var (i, (at, centre, speed)) in values.Index())
            weights[at] = centre + (spread * (before[i] + (speed * (weights[at] - before[i]))));
        if (heldSteps-- <= 0)
            return;
        foreach (var (at, _, _) in values.Take(slideWeights))
            weights[at] = 0;
    }
}
