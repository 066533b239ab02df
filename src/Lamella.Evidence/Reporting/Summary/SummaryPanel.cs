namespace Lamella.Evidence;

/// <summary>The frame of the summary's drawings. They fit a phone, and have no style attribute, which a console would refuse.</summary>
internal static class SummaryPanel
{
    public const double Width = 340;

    /// <param name="description">What a screen reader says.</param>
    public static XElement Create(double height, string description, List<XElement> shapes) =>
        El("svg", At("viewBox", $"0 0 {Svg.N(Width)} {Svg.N(height)}"), At("role", "img"), At("aria-label", description), shapes);
}
