namespace Lamella.Federation;

/// <summary>What a model can see in a patient's slides without reading the disease.</summary>
internal enum SlideTrait
{
    TileCount,
    Pen,

    /// <summary>Tiles that let hardly any light through. Older stores know black pen only in this way.</summary>
    DarkTiles,
    Blur,
    Outlines,
    Scanner,
}

/// <summary>A trait that goes together with the outcome.</summary>
/// <param name="Concordance">How well it alone orders the patients of a hospital, in its better direction; 0.5 is chance.</param>
/// <param name="Hospital">The one hospital at which it shows; null if it shows over all of them.</param>
internal sealed record SlideShortcut(SlideTrait Trait, double Concordance, SiteId? Hospital);

/// <summary>One measure of a trait for the patients of one hospital.</summary>
/// <param name="Measure">Tells apart several measures of a trait, such as one for each scanner.</param>
/// <param name="Values">A value for each patient; NaN if it is unknown.</param>
internal sealed record TraitColumn(SlideTrait Trait, string Measure, float[] Values);

/// <summary>The outcomes of one hospital's patients, and the traits of their slides.</summary>
/// <param name="Time">The follow-up in a survival study; otherwise it is not read.</param>
internal sealed record HospitalTraits(SiteId Site, float[] Outcome, float[] Time, IReadOnlyList<TraitColumn> Columns);
