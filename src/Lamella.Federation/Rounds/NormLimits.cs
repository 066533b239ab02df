namespace Lamella.Federation;

/// <summary>Finds updates that are far longer than those of an honest hospital can be, however small, large or unusual it is.</summary>
internal static class NormLimits
{
    /// <summary>Minimum number of updates to compare norms.</summary>
    private const int MinUpdatesToCompare = 3;

    /// <summary>How much longer than the others' an honest first gradient can be: it grows with the size of a hospital's values.</summary>
    private const double FirstGradientAllowance = 100;

    /// <summary>Gets the updates of a round, late ones included, that are too long; null if there are none.</summary>
    public static RejectOutliers? FindOutliers(StudyProtocol protocol, RunState run, RoundState round)
    {
        var peers = round.Accepted.Select(s => (Update: s.Update!, s.Norm)).Concat(run.LateUpdatesToCount.Select(l => (l.Update, l.Norm)))
            .ToList();
        if (round.Kind == RoundKind.Preparation || peers.Count < MinUpdatesToCompare)
            return null;
        // A hospital without events has no loss and hardly an update, which is no measure for the others.
        if (protocol.Task is SurvivalTask && peers.Count(p => p.Update.Loss is 0) * 2 >= peers.Count)
            peers.RemoveAll(p => p.Update.Loss is 0);
        if (peers.Count == 0)
            return null;

        // Updates of most hospitals shrink as the model fits them; those of an unusual one do not.
        var usual = Math.Max(Median(peers.Select(p => p.Norm)), Median(peers.Select(p => run.FirstNorms.GetValueOrDefault(p.Update.Site))));
        var patients = Median(peers.Select(p => (double)p.Update.Samples));
        var factor = protocol.NormFactor ?? RoundRules.DefaultNormFactor;
        var isGradient = protocol.Plan[run.Run.Strategy].IsRegression;
        var outliers = new RejectOutliers(
            [.. round.Accepted.Where(s => s.Norm > factor * Expected(s.Update!)).Select(s => (s.Site, Reason(s.Update!, s.Norm)))],
            [.. run.LateUpdatesToCount.Where(l => l.Norm > factor * Expected(l.Update)).Select(l => (l, Reason(l.Update, l.Norm)))]);
        return outliers.Outliers.IsEmpty && outliers.Late.IsEmpty ? null : outliers;

        // In a pass over its patients, a larger hospital takes more steps.
        double Expected(UpdateSubmitted update) => isGradient ? ExpectedGradient(run, update.Site, usual)
            : protocol.Training.RoundEpochs > 0 ? usual * Math.Max(1, update.Samples / patients)
            : usual;

        string Reason(UpdateSubmitted update, double norm) =>
            $"its norm is {norm:G3}, more than {factor:G3} times (normFactor) the expected {Expected(update):G3}";
    }

    /// <summary>
    /// Gets the measure for a hospital's gradient: its own first one, at drawn weights, and no less than that of a single patient with
    /// scaled values, which is about 1.
    /// </summary>
    private static double ExpectedGradient(RunState run, SiteId site, double usual) =>
        run.FirstNorms.TryGetValue(site, out var first) ? Math.Max(first, Math.Max(1, usual)) : FirstGradientAllowance * Math.Max(1, usual);

    private static double Median(IEnumerable<double> values)
    {
        var sorted = values.Order().ToList();
        return (sorted[(sorted.Count - 1) / 2] + sorted[sorted.Count / 2]) / 2;
    }
}
