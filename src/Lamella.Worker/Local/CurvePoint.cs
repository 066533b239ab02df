namespace Lamella.Worker;

/// <summary>A point of a learning curve.</summary>
/// <param name="Unit">Completed rounds (federated) or passes (local, pooled).</param>
/// <param name="Loss">Mean training loss of the unit.</param>
/// <param name="HoldoutLoss">Loss on the validation set; null without one.</param>
internal sealed record CurvePoint(int Unit, double Loss, double? HoldoutLoss)
{
    /// <summary>
    /// Gets whether training had come to its end (<see cref="Convergence"/>). A regression has no curve, and is always fitted to its end.
    /// </summary>
    public static bool IsFinished(IReadOnlyList<CurvePoint> curve) =>
        Convergence.IsReached([.. curve.Select(p => (double?)p.Loss)], [.. curve.Select(p => p.HoldoutLoss)]) is not false;
}
