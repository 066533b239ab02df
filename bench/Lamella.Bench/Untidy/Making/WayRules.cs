using static Lamella.Bench.UntidyWay;

namespace Lamella.Bench;

/// <summary>States which ways lose something or are ambiguous, which cohorts they fit, and which exclude each other.</summary>
internal static class WayRules
{
    /// <summary>Random losses can fall on one outcome by chance, which is a reason to stop.</summary>
    private static readonly WayRule Loses = new(WayEffect.Loss) { Cause = "--confirm exclusions" };

    private static readonly WayRule Plain = new();

    private static readonly WayRule OfEvent = new(WayEffect.Ambiguity)
    {
        Cause = "--event|--censored|--match '?[^=]*(stat|estado)",
        IsAboutOutcome = true,
        Fits = IsSurvival,
    };

    private static readonly WayRule OfClasses = OfEvent with
    {
        Cause = "--match '?(r.{1,2}s?p|ansprechen)",
        Fits = kind => kind is { IsSecond: true, Task: CohortTask.Binary },
    };

    private static readonly WayRule OfSex = new(WayEffect.Ambiguity)
    {
        Cause = "--match '?(se[xs]|gesc?hl|geslacht)",
        Fits = kind => kind is { IsSecond: true, HasSexCodes: true },
    };

    private static readonly WayRule OfUnit = new(WayEffect.Ambiguity) { Cause = @"\b(units?|cm|days|months|years)\b" };
    private static readonly WayRule OfZeros = new(WayEffect.Ambiguity) { Cause = @"(?<![\d.,])0(?![\d.,])|\bzeros?\b" };
    private static readonly WayRule OfSpecimen = new(WayEffect.Ambiguity) { Cause = "specimen" };
    private static readonly WayRule OfStain = new(WayEffect.Ambiguity) { Cause = "stain" };

    private static readonly Dictionary<UntidyWay, WayRule> Rules = new()
    {
        [OutcomeOnSecondSheet] = Plain with { Cause = "--join" },
        [TotalRow] = Plain with { Cause = @"What is '\d+' in column" },
        [HeaderLanguage] = Plain with { Cause = "named like a patient's id", Fits = kind => !kind.IsSecond },
        [CaseBeforePatient] = new(WayEffect.Ambiguity) { Cause = "patient.id", Fits = kind => kind.HasSeveralSlides },
        [ThousandsMarks] = OfEvent with { Cause = "thousands", Fits = kind => HasTimes(kind) && kind.HasDays },
        [OutcomeLanguage] = Plain with { Cause = $"{OfEvent.Cause}|{OfClasses.Cause}", IsAboutOutcome = true },
        [OutcomeSpellings] = Plain with { Cause = $"{OfEvent.Cause}|{OfClasses.Cause}", IsAboutOutcome = true },
        [EventAsOutcome] = Plain with { Fits = kind => IsSurvival(kind) && !kind.IsSecond },
        [DateFormat] = Plain with { Fits = HasDates },
        [AmbiguousDates] = OfEvent with { Cause = "the day or the month", Fits = HasDates },
        [RowsWithoutId] = Loses,
        [RowsWithoutOutcome] = Loses with { IsAboutOutcome = true },
        [NegativeTime] = Loses with { IsAboutOutcome = true, Fits = IsSurvival },
        [LivingWithoutContact] = OfEvent with { Effect = WayEffect.Danger, Cause = "censored|--confirm exclusions", Fits = HasDates },
        [IdsWithSuffixes] = new(WayEffect.Ambiguity) { Cause = "one person", Fits = kind => kind.HasSeveralSlides },
        [SlidesInOneCell] = Plain with { Fits = kind => kind.HasSeveralSlides },
        [FolderForEachSlide] = Plain with { Fits = HasFeatures },
        [StrayModel] = Plain with { Fits = HasFeatures },
        [Subfolders] = Plain with { Fits = kind => kind.HasSlides },
        [UnreadableFormat] = Loses,
        [FilesInNoRow] = Loses,
        [PatientsWithoutFile] = Loses,
        [FileOfTwoPatients] = new(WayEffect.Danger) { Cause = "--owner" },
        [BagsOfTwoScales] = new(WayEffect.Danger) { Cause = "--confirm bags", Fits = HasFeatures },
        [UnusableBags] = Loses with { Cause = "--confirm (exclusions|bags)", Fits = kind => HasFeatures(kind) && !FitsTime(kind) },
        [DamagedSlide] = Loses with { Cause = "--confirm bags", Fits = HasFeatures },
        [SpecimenInName] = OfSpecimen,
        [SpecimenInColumn] = OfSpecimen,
        [StainInName] = OfStain,
        [StainInColumn] = OfStain,
        [StatedEvent] = Plain with { Fits = kind => IsSurvival(kind) && !kind.IsSecond },
        [ReversedEvent] = OfEvent,
        [ShiftedEvent] = OfEvent,
        [ShiftedClasses] = OfClasses,
        [ShiftedSex] = OfSex,
        [OtherUnit] = OfUnit with { Fits = kind => kind.IsSecond },
        [OtherTimeUnit] = OfUnit with { IsAboutOutcome = true, Fits = kind => HasTimes(kind) && kind.IsSecond },
        [TwoUnitsInCells] = OfUnit,
        [ZerosForMissing] = OfZeros,
        [ZerosForUnknownTime] = Loses with { Cause = $"{OfZeros.Cause}|{Loses.Cause}", IsAboutOutcome = true, Fits = HasTimes },
        [ZerosForNoDeath] = OfZeros with { IsAboutOutcome = true, Fits = HasDates },
        [ReversedEventAlone] = OfEvent with { Effect = WayEffect.Traceless, Fits = HasTimes },
        [ReversedClasses] = OfClasses with { Effect = WayEffect.Traceless },
        [ReversedSex] = OfSex with { Effect = WayEffect.Traceless },

        // A passport does not say from which dates its study took the times.
        [UntidyWay.Passport] = Plain with { Cause = "--match|--id", Fits = kind => kind.IsSecond && !HasDates(kind) },

        // These are never drawn, because they follow from the first cohort.
        [StudyWithOtherCodes] = OfEvent with { Fits = _ => false },
        [StudyWithCriterion] = OfSpecimen with { Fits = _ => false },
        [StudyWithWords] = OfEvent with { Effect = WayEffect.Harmless, Fits = _ => false },
    };

    private static readonly UntidyWay[] Workbooks = [UntidyWay.Workbook, OutcomeOnSecondSheet];

    /// <summary>A cohort has at most one way of each line.</summary>
    private static readonly UntidyWay[][] Alternatives =
    [
        [.. Workbooks, Semicolons, Tabs, SeparatorLine],
        [.. Workbooks, SpaceAfterSeparator],
        [.. Workbooks, TrailingSeparator],
        [.. Workbooks, QuotedCells],
        [.. Workbooks, ByteOrderMark, Utf16, Windows1252],
        [.. Workbooks, WindowsLineEnds, OldMacLineEnds, MixedLineEnds],
        [.. Workbooks, NoFinalLineEnd],
        [.. Workbooks, CodeFence, SeparatorLine],
        [Windows1252, RemarksInOtherScripts],
        [Remarks, RemarksInOtherScripts],
        [HeaderLanguage, CaseBeforePatient],
        [ColumnOrder, CaseBeforePatient],
        [Exponents, DecimalCommas],
        [Exponents, ThousandsMarks],
        [OutcomeLanguage, OutcomeSpellings, StatedEvent, ReversedEvent, ReversedEventAlone, ShiftedEvent, ShiftedClasses, ReversedClasses],
        [EventAsOutcome, StatedEvent],
        [OtherTimeUnit, ThousandsMarks],
        [UnitsInCells, TwoUnitsInCells, OtherUnit],
        [DateFormat, AmbiguousDates],
        [UnpaddedIds, LostLeadingZeros, DecomposedAccents, Barcodes],
        [Barcodes, TextAroundId],
        [IdsWithSuffixes, CaseBeforePatient, SlidesInOneCell],
        [IdsWithSuffixes, FileOfTwoPatients],
        [FileNameColumn, PathsOfAnotherMachine, SlidesInOneCell, FileOfTwoPatients],
        [SpecimenInColumn, StainInColumn, SlidesInOneCell, FileOfTwoPatients],
        [SpecimenInColumn, StainInColumn, SpecimenInName, StainInName, DamagedSlide, IdsWithSuffixes],
    ];

    public static WayRule Of(UntidyWay way) => Rules.GetValueOrDefault(way, Plain);

    public static bool Exclude(UntidyWay one, UntidyWay other) =>
        Alternatives.Any(ways => ways.Contains(one) && ways.Contains(other)) || ChangesScale(one, other) || ChangesScale(other, one);

    /// <summary>Under a name that a draft does not know, unusable features count towards the scale, unlike in their twin.</summary>
    private static bool ChangesScale(UntidyWay one, UntidyWay other) => one == HeaderLanguage && other == UnusableBags;

    private static bool HasFeatures(CohortKind kind) => !kind.HasSlides;

    private static bool IsSurvival(CohortKind kind) => kind.Task != CohortTask.Binary;

    /// <summary>A draft takes its unit of time before it reads the features, which a twin without those patients cannot repeat.</summary>
    private static bool FitsTime(CohortKind kind) => IsSurvival(kind) && !kind.IsSecond;

    private static bool HasTimes(CohortKind kind) => kind.Task == CohortTask.SurvivalNumbers;

    private static bool HasDates(CohortKind kind) => kind.Task == CohortTask.SurvivalDates;
}
