namespace Lamella.Bench;

/// <summary>One option of one choice that shapes a study. docs/development/shapes.md describes each.</summary>
internal enum Trait
{
    Binary, Classes, Survival, Number,
    TableOnly, SlidesOnly, TableAndSlides,
    NoNetwork, OneVector, DraftedNetwork, OtherNetwork,
    NothingRare, RareClass, RareCode,
    Complete, MissingValues, MissingOutcomes,
    Two, Three, Thirty,
    Even, Lopsided,
    NoOddHospital, OnePatient, OneOutcome,
    DraftedSplit, OwnSplit, OwnSplitWithVal, SplitByHospital, External, LaterValidation,
    FromTable, FromAnswers,
    NoPrivacy, Privacy,
    Unedited, Include, FewerPredictors, AdjustFor, WithoutHospital, NamedPrimary, MergedClasses, OtherNumbers, OnlySimulated,
    StartingPolicy, FirstPolicy, SecondPolicy, ThirdPolicy,
    RealSignal, NoSignal, HospitalSignal, ClinicalSignal,
    Simulated, Processes,
    FewColumns, ManyColumns,
    NoSecondGroup, AlsoExternal,
    OneSlide, TwoBlocks, IncludedBiopsies, FilteredBiopsies, Immunostains,
    NoCopies, CopiedSlides,
    FixedTable, GrowingTable,
    UsualSize, SmallStudy,
    ExactTotals, NoisyTotals,
}
