namespace Lamella.Bench;

/// <summary>What can be wrong with the check of an untidy cohort.</summary>
internal enum UntidyError
{
    /// <summary>A patient, file or outcome in the study is not the clean cohort's, or a dangerous way passed.</summary>
    SilentDifference,

    /// <summary>A row or file is missing from the inventory, is in it twice, or does not exist.</summary>
    WrongListing,

    /// <summary>A row or file is left out with a reason, although its ways lose nothing.</summary>
    NeedlessLoss,

    /// <summary>A loss has the wrong reason, or is missing from the summary.</summary>
    UnnamedLoss,

    /// <summary>The command stopped without naming a cause that the cohort has.</summary>
    UnclearStop,

    Crash,
}

/// <summary>One error in the check of an untidy cohort.</summary>
internal sealed record UntidyFinding(UntidyError Error, string Words);
