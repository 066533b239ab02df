namespace Lamella.Pathology;

/// <summary>The use of a drawn region.</summary>
internal enum RegionUse
{
    /// <summary>Only tissue inside such regions is used.</summary>
    Include,

    /// <summary>Tissue inside is not used.</summary>
    Exclude,

    /// <summary>An annotation, such as a tumour, without effect on the tissue used.</summary>
    Annotation,
}
