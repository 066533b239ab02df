namespace Lamella.Learning;

/// <summary>
/// Gives the parameters that are added up to a head's outputs steps of their own size: <see cref="ModelSpec.ClinicalSpeed"/> and
/// <see cref="ModelSpec.OutcomeScale"/>. The inner optimiser sees the model as if the outcome were standardised; stored weights keep the
/// outcome's unit, so that nothing else needs to know.
/// </summary>
internal sealed class OutputOptimiser : IOptimiser
{
    private readonly IOptimiser inner;
    private readonly float spread;
    private readonly List<(int At, float Centre, float Speed)> values = [];
    private readonly float[] before;

    private OutputOptimiser(IOptimiser inner, ModelShape shape)
    {
        var (typical, usual) = shape.Spec?.OutcomeScale ?? new OutcomeScale(0, 1);
        (this.inner, spread) = (inner, (float)usual);
        var speed = shape.Spec?.ClinicalSpeed ?? 1;
        Add($"{shape.OutputLayer}.weight", 0, 1);
        Add($"{shape.OutputLayer}.bias", typical, speed);
        Add(ModelShape.LateFusionWeight, 0, speed);
        before = new float[values.Count];

        void Add(string name, double centre, double factor) => values.AddRange(
            from parameter in shape.Manifest.Parameters.Index()
            where parameter.Item.Name == name
            from at in Enumerable.Range(shape.Manifest.Offsets[parameter.Index], parameter.Item.Count)
            select (at, (float)centre, (float)factor));
    }

    /// <summary>Wraps an optimiser if the head has such settings.</summary>
    public static IOptimiser Around(IOptimiser inner, ModelShape shape) =>
        shape.Spec is null or { ClinicalSpeed: null, OutcomeScale: null } ? inner : new OutputOptimiser(inner, shape);

    public OptimiserState State() => inner.State();

    public void Step(Span<float> weights, Span<float> gradient, double rate)
    {
        foreach (ref var slope in gradient)
            slope /= spread * spread;
        foreach (var (i, (at, centre, _)) in values.Index())
        {
            before[i] = weights[at] = (weights[at] - centre) / spread;
            gradient[at] *= spread;
        }

        inner.Step(weights, gradient, rate);
        foreach (var (i, (at, centre, speed)) in values.Index())
            weights[at] = centre + (spread * (before[i] + (speed * (weights[at] - before[i]))));
    }
}
