namespace Lamella.Federation;

/// <summary>
/// Fits estimated events by range to what is known better, by least squares: each lies between 0 and the range's patients, and they have
/// the true total. The rate of events in every range moves by the same amount, as far as these limits allow.
/// </summary>
internal static class FittedEvents
{
    private const int Halvings = 50;

    /// <summary>A change of rates that empties or fills every range.</summary>
    private const double MaxChange = 100;

    public static double[] ToTotal(double[] estimates, IReadOnlyList<double> sizes, double events)
    {
        double[] Shift(double rate) => [.. estimates.Zip(sizes, (estimate, size) => Math.Clamp(estimate + (rate * size), 0, size))];

        return Shift(Solve(rate => Shift(rate).Sum() - events));
    }

    /// <summary>Also tilts the rates along the ranks, until the ROC curve has a known area, or comes as near to it as it can.</summary>
    public static double[] ToArea(double[] estimates, IReadOnlyList<double> sizes, double auc)
    {
        var patients = sizes.Sum();
        var events = estimates.Sum();
        var centredRanks = sizes.Select((size, range) => ((sizes.Take(range).Sum() + (size / 2)) / patients) - 0.5).ToArray();

        // Mann and Whitney: the events' centred ranks add up to (AUC - 1/2) events others / patients.
        var rankSum = (auc - 0.5) * events * (patients - events) / patients;
        return Tilt(Solve(slope => NewtonStep.Dot(Tilt(slope), centredRanks) - rankSum));

        double[] Tilt(double slope)
        {
            var tilted = estimates.Select((estimate, range) => estimate + (slope * centredRanks[range] * sizes[range]));
            return ToTotal([.. tilted], sizes, events);
        }
    }

    /// <summary>Finds where a rising function reaches 0, or else the nearer end. It may be flat there.</summary>
    private static double Solve(Func<double, double> rising)
    {
        var low = -MaxChange;
        var high = MaxChange;
        for (var i = 0; i < Halvings; i++)
        {
            var middle = (low + high) / 2;
            if (rising(middle) < 0)
                low = middle;
            else
                high = middle;
        }

        return high;
    }
}
