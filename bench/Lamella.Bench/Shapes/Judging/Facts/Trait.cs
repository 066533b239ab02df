namespace Lamella.Bench;

/// <summary>One option of one choice that shapes a study (docs/development/shapes.md). Each line is one choice.</summary>
internal enum Trait
{
    Binary, Classes, Survival, Number,
    TableOnly, SlidesOnly, TableAndSlides,

    // OneVector has bags without tiles, and OtherNetwork another head than the drafted one.
    NoNetwork, OneVector, DraftedNetwork, OtherNetwork,
    NothingRare, RareClass, RareCode,
    Complete, MissingValues, MissingOutcomes,

    // The hospitals that are meant to train.
    Two, Three, Thirty,
    Even, Lopsided,
    NoOddHospital, OnePatient, OneOutcome,
    DraftedSplit, OwnSplit, OwnSplitWithVal, SplitByHospital, External, LaterValidation,
    FromTable, FromAnswers,
    NoPrivacy, Privacy,

    // What the researcher changes in the draft.
    Unedited, Include, FewerPredictors, AdjustFor, WithoutHospital, NamedPrimary, MergedClasses, OtherNumbers, OnlySimulated,

    // The policy of all hospitals: today's, or that of an earlier release.
    StartingPolicy, FirstPolicy, SecondPolicy, ThirdPolicy,

    // What decides the outcome. The slides always show the hospital and the clinical variable.
    RealSignal, NoSignal, HospitalSignal, ClinicalSignal,
    Simulated, Processes,

    // Many useless columns make it hard to recognise slides that mirror a variable.
    FewColumns, ManyColumns,
    NoSecondGroup, AlsoExternal,

    // Two blocks both count. In the last three, a second slide shows the outcome and must stay out.
    OneSlide, TwoBlocks, IncludedBiopsies, FilteredBiopsies, Immunostains,
    NoCopies, CopiedSlides,
    FixedTable, GrowingTable,
    UsualSize, SmallStudy,

    // Truths that tempt a summary to claim too much.
    NoTwist, SlidesHelpInTraining, StrongPredictor, OtherPrevalence,
}
