using System.Xml.Linq;
using static Lamella.Evidence.Html;

namespace Lamella.Worker;

/// <summary>Plots the hue of haematoxylin against that of eosin, with one mark per slide and one shape per scanner.</summary>
internal static class StainScatter
{
    private const double Size = 460, Left = 60, Right = 440, Top = 30, Bottom = 380;
    private static readonly string[] Marks = ["federated", "local", "ensemble", "pooled"];

    public static XElement Build(IReadOnlyList<SlideRecord> slides)
    {
        var points = slides.Where(slide => slide.Measures.StainMatrix is not null)
            .Select(slide => (slide.Format, X: Angle(slide.Measures.StainMatrix!.Haematoxylin), Y: Angle(slide.Measures.StainMatrix.Eosin)))
            .ToArray();
        if (points.Length == 0)
            return Section("stains", "Stains", El("p", "No slide has enough tissue to estimate its stains."));
        var formats = points.Select(point => point.Format).Distinct().Order(StringComparer.Ordinal).ToArray();
        string MarkOf(string format) => Marks[Array.IndexOf(formats, format) % Marks.Length];
        var (x, y) = (Axis.Around(points.Select(p => p.X), Left, Right), Axis.Around(points.Select(p => p.Y), Bottom, Top));
        var frame = new PlotFrame(x, y, "Hue of haematoxylin, degrees", "Hue of eosin, degrees");
        XElement[] content = [.. frame.DrawGrid(), .. points.Select(p => Svg.Mark(MarkOf(p.Format), x[p.X], y[p.Y], 4))];
        return Section(
            "stains",
            "Stains",
            Profile([.. slides.Select(slide => slide.Measures.StainMatrix).OfType<StainMatrix>()]),
            El("p", "Each mark is a slide. Marks far from the others are slides that were stained or scanned differently. A separate "
                + "group often comes from another scanner, laboratory or year."),
            Figure(
                Svg.Plot("stain-scatter", Size, Bottom + 46, "Stains of slides",
                    $"{points.Length} slides, {formats.Length} formats.", content),
                El("b", "Stains by scanner format. "),
                "The hue is the angle between the red and green optical density of a stain, in degrees (Macenko et al. 2009). A larger "
                    + "angle means a redder stain.",
                El("ul", Class("legend"), formats.Select(format =>
                    El("li", El("span", Class("arm " + MarkOf(format)), format), $" ({points.Count(p => p.Format == format)})")))));
    }

    /// <summary>Describes the hospital's average stains; returns null with too few slides.</summary>
    private static XElement? Profile(IReadOnlyCollection<StainMatrix> slides)
    {
        string Numbers(double[] values) => string.Join(' ', values.Select(v => v.ToString("0.00")));
        return HospitalStainProfile.Of(slides) is not { Mean: var mean } profile ? null : El("p",
            $"Over {profile.Slides} slides haematoxylin is ({Numbers(mean.Haematoxylin)}), sd {profile.HaematoxylinSpread:0.0} degrees, "
                + $"and eosin ({Numbers(mean.Eosin)}), sd {profile.EosinSpread:0.0} degrees (optical density of red, green, blue).");
    }

    private static double Angle(double[] stain) => Math.Atan2(stain[1], stain[0]) * 180 / Math.PI;
}
