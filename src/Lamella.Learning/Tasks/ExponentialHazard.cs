namespace Lamella.Learning;

/// <summary>
/// Negative log likelihood of a constant hazard: the expected events of a patient's follow-up, less the log-hazard if there was one.
/// </summary>
/// <param name="unit">The time in which a log-hazard of 0 expects one event.</param>
internal sealed class ExponentialHazard(double unit) : ITaskLoss
{
    /// <summary>The logarithm of the expected events from which they grow along a line, so that a bad step cannot overflow.</summary>
    private const double MaxLog = 2;

    public bool IsSeparable => true;

    public double Normaliser(ReadOnlySpan<Outcome> outcomes) => outcomes.Length;

    public double Evaluate(ReadOnlySpan<float> outputs, ReadOnlySpan<Outcome> outcomes, double normaliser, Span<float> gradient)
    {
        var (scale, loss) = (normaliser > 0 ? 1.0 / normaliser : 0, 0.0);
        for (var i = 0; i < outcomes.Length; i++)
        {
            // An event at time 0 would reward an endless hazard.
            var log = outputs[i] + Math.Log(Math.Max(outcomes[i].Time / unit, 0.01));
            var expected = Math.Exp(Math.Min(log, MaxLog));
            loss += scale * ((expected * (1 + Math.Max(0, log - MaxLog))) - (outcomes[i].Value * outputs[i]));
            gradient[i] = (float)(scale * (expected - outcomes[i].Value));
        }

        return loss;
    }
}
