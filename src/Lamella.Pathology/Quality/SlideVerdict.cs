namespace Lamella.Pathology;

internal enum SlideVerdict
{
    /// <summary>The slide is usable.</summary>
    Ok,

    /// <summary>The slide is usable, with a warning.</summary>
    Warning,

    Refused,
}
