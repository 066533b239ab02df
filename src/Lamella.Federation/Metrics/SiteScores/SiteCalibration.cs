namespace Lamella.Federation;

/// <summary>How a model's probabilities fit a site's test patients, in counts and rounded numbers that may leave the site.</summary>
/// <param name="Expected">Sum of the probabilities: the expected number of positive patients, to one decimal.</param>
/// <param name="Line">Calibration line, to four decimals; null if there is none.</param>
/// <param name="Bins">All test patients by predicted probability.</param>
internal sealed record SiteCalibration(double Expected, CalibrationLine? Line, ImmutableArray<ProbabilityBin> Bins)
{
    /// <summary>Counts patients. Neighbouring bins are merged until no count is between 0 and the minimum.</summary>
    /// <param name="patients">At least the minimum of each outcome.</param>
    /// <param name="bins">Number of equal ranges of probability.</param>
    public static SiteCalibration Of(ScoredPatients patients, int bins, int minimumCell)
    {
        var counts = Enumerable.Range(0, bins).Select(i => new ProbabilityBin(i, 0, 0)).ToArray();
        for (var i = 0; i < patients.Count; i++)
        {
            var bin = 0;
            while (bin + 1 < bins && patients.Scores[i] >= (float)((bin + 1.0) / bins))
                bin++;
            counts[bin] = counts[bin].Add(patients.Outcome[i] == 1 ? new(bin, 1, 0) : new(bin, 0, 1));
        }

        var merged = new Stack<ProbabilityBin>();
        foreach (var bin in counts)
            merged.Push(merged.TryPeek(out var last) && !last.IsReleasable(minimumCell) ? merged.Pop().Add(bin) : bin);
        while (merged.Count > 1 && !merged.Peek().IsReleasable(minimumCell))
        {
            var last = merged.Pop();
            merged.Push(merged.Pop().Add(last));
        }

        CalibrationLine? line = null;
        if (Calibration.Line(patients.Scores, patients.Outcome) is { } exact && Math.Round(exact.SlopeError, 4) > 0)
            line = new(Math.Round(exact.Intercept, 4), Math.Round(exact.Slope, 4), Math.Round(exact.SlopeError, 4));
        return new SiteCalibration(Math.Round(patients.Scores.Sum(s => (double)s), 1), line, [.. merged.Reverse()]);
    }

    /// <summary>
    /// Gets whether a study asks for the calibration of a run's model: once for each strategy, under the first seed, so that no patient is
    /// counted under many models.
    /// </summary>
    public static bool IsAsked(StudyProtocol protocol, ulong seed) =>
        protocol is { Reporting.ProbabilityBins: not null, Task: BinaryTask } && seed == protocol.Seeds[0];

    /// <summary>Gets whether the numbers are possible, and no more than a study asks for.</summary>
    public bool Fits(StudyProtocol protocol, ulong seed)
    {
        if (!IsAsked(protocol, seed) || Bins.IsDefaultOrEmpty || Bins[0].From != 0 || Bins[^1].From >= protocol.Reporting.ProbabilityBins)
            return false;
        var patients = Bins.Sum(b => (double)b.Positives + b.Negatives);
        return Bins.Zip(Bins.Skip(1)).All(pair => pair.First.From < pair.Second.From)
            && Bins.All(b => b is { Positives: >= 0, Negatives: >= 0 } && b.IsReleasable(protocol.Reporting.MinimumCell))
            && patients <= FederationState.MaxPatients
            && Expected >= 0 && Expected <= patients + 0.1
            && Line is null or { SlopeError: > 0 };
    }
}

/// <summary>Test patients in a range of predicted probability, which ends where the next one begins.</summary>
/// <param name="From">Where it begins, in bins of the protocol.</param>
/// <param name="Positives">Positive patients.</param>
/// <param name="Negatives">Negative patients.</param>
internal sealed record ProbabilityBin(int From, long Positives, long Negatives)
{
    internal ProbabilityBin Add(ProbabilityBin other) => new(From, Positives + other.Positives, Negatives + other.Negatives);

    internal bool IsReleasable(int minimumCell) =>
        (Positives == 0 || Positives >= minimumCell) && (Negatives == 0 || Negatives >= minimumCell);
}
