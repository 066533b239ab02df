namespace Lamella.Federation;

/// <summary>
/// Lets updates that arrive after their round count in the next one; without it they are recorded and set aside. Not available for Scaffold
/// and Cyclic, whose control variate or model cannot be applied late.
/// </summary>
/// <param name="Weight">Factor on the weight of a late update, above 0 and up to 1.</param>
internal sealed record LateSpec(double Weight);
