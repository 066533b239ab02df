namespace Lamella.Pathology;

/// <summary>How to tell tissue from glass.</summary>
public enum TissueMethod
{
    /// <summary>Grey level with Otsu's threshold.</summary>
    Otsu,

    /// <summary>Colour saturation with Otsu's threshold, for pale stains.</summary>
    Saturation,

    /// <summary>As <see cref="Otsu"/>, and also pale tissue beside dark, fat and immunostains. New contracts use it.</summary>
    Adaptive,
}
