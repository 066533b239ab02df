namespace Lamella.Learning;

/// <summary>Updates weights with a gradient, in place in flat arrays.</summary>
internal interface IOptimiser
{
    /// <summary>Gets the state with which the next job continues.</summary>
    OptimiserState State();

    /// <summary>Takes a step at rate <paramref name="rate"/>. Both arrays [total count]; the gradient may be overwritten.</summary>
    void Step(Span<float> weights, Span<float> gradient, double rate, double weightDecay);
}
