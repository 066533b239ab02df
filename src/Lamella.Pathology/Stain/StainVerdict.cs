namespace Lamella.Pathology;

/// <summary>What a slide is stained with, as far as its colours tell.</summary>
internal enum StainVerdict
{
    HaematoxylinEosin,

    /// <summary>Haematoxylin, eosin and saffron: collagen is yellow to orange.</summary>
    HaematoxylinEosinSaffron,

    /// <summary>Something else: brown (DAB, immunohistochemistry), blue or green (trichromes, Alcian blue).</summary>
    Other,

    /// <summary>No colour.</summary>
    GreyScale,
}
