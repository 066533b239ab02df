namespace Lamella.Pathology;

/// <summary>Names a slide's stain for studies. They ask about slides by this name, so doubtful colours give none.</summary>
internal static class SlideStain
{
    /// <summary>Pigment and marking dye give H&amp;E foreign hues too, but leave far more of its pixels purple or pink.</summary>
    private const double MinPurpleOfRoutine = 0.2;

    /// <summary>Gets the stain that the file names, or else the one that the colours show; empty if they are doubtful.</summary>
    public static string Of(SlideRecord slide)
    {
        if (slide.Description is { Stain.Length: > 0 } described)
            return described.Stain;
        var lacksPurple = slide.Measures.PurpleShare < MinPurpleOfRoutine;
        return slide.Measures.Stain switch
        {
            StainVerdict.Other when lacksPurple => Stains.Unnamed,
            StainVerdict.HaematoxylinEosin or StainVerdict.HaematoxylinEosinSaffron when !lacksPurple => Stains.Routine,
            _ => "",
        };
    }

    /// <summary>Gets whether a bag's row has foreign hues, and lacks the measure that decides about them.</summary>
    public static bool NeedsMeasuring(SlideRecord slide) =>
        slide is { BagSha256.Length: > 0, Measures: { Stain: StainVerdict.Other, PurpleShare: null } };
}
