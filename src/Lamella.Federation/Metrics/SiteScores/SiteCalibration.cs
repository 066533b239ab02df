namespace Lamella.Federation;

/// <summary>How a model's probabilities fit a site's test patients. Only the ledgers of retired studies have it.</summary>
/// <param name="Expected">Sum of the probabilities: the expected number of positive patients, to one decimal.</param>
/// <param name="Line">Calibration line, to four decimals; null if there is none.</param>
/// <param name="Bins">All test patients by predicted probability.</param>
internal sealed record SiteCalibration(double Expected, CalibrationLine? Line, ImmutableArray<ProbabilityBin> Bins);

/// <summary>Test patients in a range of predicted probability, which ends where the next one begins.</summary>
/// <param name="From">Where it begins, in bins of the protocol.</param>
/// <param name="Positives">Positive patients.</param>
/// <param name="Negatives">Negative patients.</param>
internal sealed record ProbabilityBin(int From, long Positives, long Negatives);
