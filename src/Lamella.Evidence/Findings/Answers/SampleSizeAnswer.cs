namespace Lamella.Evidence;

/// <summary>
/// Answers how many patients would give the main figure a useful interval. With k times the patients of each outcome, its variance is
/// divided by k. The answer is the first round number at which the report's own 95 % interval is then narrow enough.
/// </summary>
internal static class SampleSizeAnswer
{
    /// <summary>The width that Riley et al. (2021) suggest for the interval of an AUC.</summary>
    public const double UsefulWidth = 0.1;

    private const int MaxPatients = 1_000_000;

    public static SampleSizeFindings Read(Estimate figure, int patients, string metric)
    {
        var needed = CountNeeded(figure, patients);
        var amount = needed < MaxPatients ? "About" : "More than";
        var headline = needed <= patients
            ? $"These {patients:#,0} patients are enough: their interval is at most {UsefulWidth} wide."
            : $"{amount} {needed:#,0} patients would narrow the interval to a width of {UsefulWidth}.";
        string[] sentences =
        [
            $"The rule: the 95 % interval of the cross-validated {metric} should be at most {UsefulWidth} wide, and its variance falls in "
                + $"proportion to the patients. This assumes the same {metric} and mix of outcomes, which a small study knows only "
                + "roughly.",
            "To find further patients, start a question from this study\u2019s protocol, with the command \u201Cstudy ask\u201D.",
        ];
        return new SampleSizeFindings(new ReportAnswer("How many patients would be enough?", headline, sentences, Verdict: null), needed);
    }

    public static int CountNeeded(Estimate figure, int patients)
    {
        var needed = patients;
        while (needed < MaxPatients && GetWidth(figure, (double)needed / patients) > UsefulWidth)
        {
            // The next number with two significant digits.
            var step = (int)Math.Pow(10, Math.Max(1, Math.Floor(Math.Log10(needed)) - 1));
            needed += step - (needed % step);
        }

        return needed;
    }

    private static double GetWidth(Estimate figure, double k)
    {
        var sizes = Array.ConvertAll(figure.ClassSizes, size => (k * size.With, k * size.Without));
        var larger = figure with { SamplingVariance = figure.SamplingVariance / k, ClassSizes = sizes };
        var interval = larger.GetMetricInterval();
        return interval.High - interval.Low;
    }
}

/// <param name="Patients">The patients needed; those of the study if they are enough.</param>
internal sealed record SampleSizeFindings(ReportAnswer Answer, int Patients);
