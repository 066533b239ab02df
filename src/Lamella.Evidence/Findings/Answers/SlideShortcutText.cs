namespace Lamella.Evidence;

/// <summary>Words what the <see cref="ShortcutCheck"/> has found, for checks and reports.</summary>
internal static class SlideShortcutText
{
    /// <summary>Gets the sentences for a check, which stays with those who have the data.</summary>
    public static string ForCheck(SlideShortcut shortcut) =>
        Describe(shortcut.Trait, shortcut.Hospital, ReportFormat.Value(shortcut.Concordance));

    /// <summary>Gets the warning of a report. It lacks the exact figure, because a model's passport repeats it.</summary>
    public static ReportWarning ForReport(SlideArtefact shortcut) =>
        new(WarningKind.Model, Describe(shortcut.Trait, shortcut.Hospital, concordance: null)) { Brief = $"{State(shortcut.Trait)}." };

    public static string Describe(SlideTrait trait, SiteId? hospital, string? concordance, bool isOneHospital = false)
    {
        var place = hospital is null ? "" : $" at {hospital}";
        var within = isOneHospital ? "" : StudySetting.Consortium.Within;
        var scope = hospital is null ? within : " there";
        var figure = concordance is null ? "" : $": its concordance{scope} is {concordance}, where {ShortcutCheck.Chance} is chance";
        return $"{State(trait)}{place}{figure}. {Explain(trait)}";
    }

    public static string Name(SlideTrait trait) => trait switch
    {
        SlideTrait.TileCount => "the number of tiles",
        SlideTrait.Pen => "pen ink",
        SlideTrait.DarkTiles => "the share of very dark tiles",
        SlideTrait.Blur => "blur",
        SlideTrait.Outlines => "the use of outlines",
        SlideTrait.Scanner => "the scanner",
        _ => throw new ArgumentOutOfRangeException(nameof(trait)),
    };

    private static string State(SlideTrait trait)
    {
        var name = Name(trait);
        return $"{char.ToUpperInvariant(name[0])}{name[1..]} alone predicts the outcome";
    }

    private static string Explain(SlideTrait trait) => trait switch
    {
        SlideTrait.TileCount => "The model may see how large the tissue is, and not what is in it.",
        SlideTrait.Pen => "The model may see traces of the marks. Look at the tissue masks, and scan cleaned slides if ink remains.",
        SlideTrait.DarkTiles => "They may show black pen, folds or dense tissue. Look at them in the slide report.",
        SlideTrait.Blur => "The model may see how well a slide was scanned. Scan the blurred slides again.",
        SlideTrait.Outlines => "The model may see which slides were outlined. Outline all slides by the same rule, or none.",
        SlideTrait.Scanner => "The model may recognise the scanner, its resolution or its file format. Scan all slides in the same way.",
        _ => throw new ArgumentOutOfRangeException(nameof(trait)),
    };
}
