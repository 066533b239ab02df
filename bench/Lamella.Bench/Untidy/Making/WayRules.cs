using static Lamella.Bench.UntidyWay;

namespace Lamella.Bench;

/// <summary>States which ways lose something or are ambiguous, which cohorts they fit, and which exclude each other.</summary>
internal static class WayRules
{
    /// <summary>Random losses can fall on one outcome by chance, which is a reason to stop.</summary>
    private static readonly WayRule Loses = new(WayEffect.Loss) { Cause = "--confirm exclusions" };

    private static readonly WayRule Plain = new();

    private static readonly Dictionary<UntidyWay, WayRule> Rules = new()
    {
        [OutcomeOnSecondSheet] = Plain with { Cause = "--join" },
        [HeaderLanguage] = Plain with { Cause = "named like a patient's id" },
        [CaseBeforePatient] = new(WayEffect.Ambiguity) { Cause = "patient.id", Fits = kind => kind.HasSeveralSlides },
        [ThousandsMarks] = new(WayEffect.Ambiguity) { Cause = "thousands", Fits = kind => kind.Task == CohortTask.SurvivalNumbers },
        [EventAsOutcome] = Plain with { Fits = kind => kind.Task != CohortTask.Binary },
        [DateFormat] = Plain with { Fits = HasDates },
        [AmbiguousDates] = new(WayEffect.Ambiguity) { Cause = "the day or the month", Fits = HasDates },
        [RowsWithoutId] = Loses,
        [RowsWithoutOutcome] = Loses,
        [NegativeTime] = Loses with { Fits = kind => kind.Task != CohortTask.Binary },
        [LivingWithoutContact] = new(WayEffect.Danger) { Cause = "censored|--confirm exclusions", Fits = HasDates },
        [Subfolders] = Plain with { Fits = kind => kind.HasSlides },
        [UnreadableFormat] = Loses,
        [FilesInNoRow] = Loses,
        [PatientsWithoutFile] = Loses,
        [FileOfTwoPatients] = new(WayEffect.Danger) { Cause = "--owner" },
        [BagsOfTwoScales] = new(WayEffect.Danger) { Cause = "--confirm bags", Fits = kind => !kind.HasSlides },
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
        [OutcomeLanguage, OutcomeSpellings],
        [DateFormat, AmbiguousDates],
        [UnpaddedIds, LostLeadingZeros, DecomposedAccents],
        [FileNameColumn, FileOfTwoPatients],
    ];

    public static WayRule Of(UntidyWay way) => Rules.GetValueOrDefault(way, Plain);

    public static bool Exclude(UntidyWay one, UntidyWay other) => Alternatives.Any(ways => ways.Contains(one) && ways.Contains(other));

    private static bool HasDates(CohortKind kind) => kind.Task == CohortTask.SurvivalDates;
}
