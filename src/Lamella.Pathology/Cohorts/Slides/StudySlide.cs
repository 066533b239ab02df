namespace Lamella.Pathology;

/// <summary>A slide of a cohort, and what a study does with it.</summary>
/// <param name="Slide">Its pseudonym in a store, or else its bag's name.</param>
internal sealed record StudySlide(string Patient, string Slide, string BagFile, BagReadOptions Reading)
{
    /// <summary>Gets the hospital's own name for a slide that a store knows by a pseudonym.</summary>
    public string Name { get; init; } = Slide;

    /// <summary>Gets the name of its file, which may say more than the cell that names it. A store knows only <see cref="Name"/>.</summary>
    public string FileName { get; init; } = "";

    /// <summary>Gets the barcode of the glass; empty if unknown.</summary>
    public string Glass { get; init; } = "";

    /// <summary>Gets the words of its <see cref="SampleCodes"/>.</summary>
    public string CodedAs { get; init; } = "";

    /// <summary>Gets whether its colours contradict the study's stain, and nothing else states its stain.</summary>
    public bool HasOtherColours { get; init; }

    /// <summary>Gets whether outlines decided which of its tissue was read.</summary>
    public bool IsOutlined { get; init; }

    /// <summary>Gets whether the extraction has found its file under another patient too.</summary>
    public bool IsOfTwoPatients { get; init; }

    /// <summary>Gets whether the hospital's table or a person's choice states the stain of this very slide.</summary>
    public bool HasStatedStain { get; init; }

    /// <summary>Gets the cells by which criteria or filters have chosen it among its patient's slides.</summary>
    public string ChosenAs { get; init; } = "";

    /// <summary>Gets why a new study would leave it out, if it stays only because this one has begun with it; empty otherwise.</summary>
    public string KeptDespite { get; init; } = "";

    public SlideUse Use { get; private init; }

    /// <summary>Gets why it is left out; empty if it is used.</summary>
    public string Reason { get; private init; } = "";

    public bool IsUsed => Use == SlideUse.Used;

    /// <summary>Gets whether the map's filter gives it to another hospital or cohort, whose patient has the same id.</summary>
    public bool IsOfNamesake => Reason == InventoryReasons.Filtered;

    public BagSignature ReadSignature() => BagSignature.Of(BagFile, Reading);

    public StudySlide Mark(SlideUse use, string reason) => this with { Use = use, Reason = reason };
}
