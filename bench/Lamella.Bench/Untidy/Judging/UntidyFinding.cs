namespace Lamella.Bench;

/// <summary>What can be wrong with what a command makes of an untidy cohort.</summary>
internal enum UntidyError
{
    /// <summary>A patient, file or outcome in the study is not the clean cohort's, or a dangerous way passed.</summary>
    SilentDifference,

    /// <summary>A patient's risk is not the clean cohort's, with or without a warning.</summary>
    WrongRisk,

    /// <summary>The printed AUC or C-index is not the clean cohort's, with or without a warning.</summary>
    WrongFigure,

    /// <summary>A row or file is missing from the inventory, is in it twice, or does not exist.</summary>
    WrongListing,

    /// <summary>A row or file is left out with a reason, although its ways lose nothing.</summary>
    NeedlessLoss,

    /// <summary>A loss has the wrong reason, or is missing from the summary.</summary>
    UnnamedLoss,

    /// <summary>The command stopped without naming a cause that the cohort has.</summary>
    UnclearStop,

    /// <summary>The clean cohort itself gives no result to compare with.</summary>
    NoCleanResult,

    Crash,
}

/// <summary>One error in what a command makes of an untidy cohort.</summary>
internal sealed record UntidyFinding(UntidyError Error, string Words);
