namespace Lamella.Pathology;

/// <summary>How to tell tissue from glass.</summary>
internal enum TissueMethod
{
    /// <summary>Grey level with Otsu's threshold.</summary>
    Otsu,

    /// <summary>Colour saturation with Otsu's threshold, for pale stains.</summary>
    Saturation,

    /// <summary>As <see cref="Otsu"/>, and also pale tissue beside dark, fat and immunostains.</summary>
    Adaptive,

    /// <summary>
    /// As <see cref="Adaptive"/>, but tissue must let light through and have structure. This leaves out pen of any colour, haze, the edges
    /// of glass and heavy blur, and other tiles take their place in the budget.
    /// </summary>
    Structure,

    /// <summary>
    /// As <see cref="Structure"/>, but where a slide shows hardly any glass, the gaps in its tissue give the colour of the glass. Dense
    /// tissue that was cut out onto white is then not taken for pen. New contracts use it.
    /// </summary>
    Gaps,
}
