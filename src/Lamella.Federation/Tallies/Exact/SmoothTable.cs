namespace Lamella.Federation;

/// <summary>
/// Estimates a table of patients by rank from a few noisy sums, each over all ranks (the orthogonal series estimator, Cencov 1962).
/// Among ranks u between 0 and 1, d events have the density <c>d + 2 sum(a_k cos(pi k u))</c>, where a_k sums <c>cos(pi k u)</c> over the
/// events. No sum ties an outcome to a small group, and so every model can have such a table.
/// </summary>
internal sealed class SmoothTable(bool isSurvival, double patients)
{
    public const int MaxTerms = 6;

    /// <summary>With more terms, a combination of them could single out a few patients.</summary>
    private const int PatientsPerTerm = 10;

    /// <summary>Survival has a sum for each pair of terms.</summary>
    private readonly int terms = (int)Math.Clamp(isSurvival ? Math.Sqrt(patients) / 2 : patients / PatientsPerTerm, 1, MaxTerms);

    private int Bins => isSurvival ? 10 : 24;

    private int Times => isSurvival ? 10 : 1;

    /// <summary>Counts the sums: of the events' scores; for survival also of their times, and of all patients' time and score.</summary>
    public static int CountCells(bool isSurvival) => isSurvival ? (2 + MaxTerms) * MaxTerms : MaxTerms;

    /// <summary>Turns ranks between 0 and 1 into places in the table.</summary>
    public PairPoint Place(PairPoint ranks) => ranks with { Time = ranks.Time * Times, Score = ranks.Score * Bins };

    public double[] Sum(IEnumerable<PairPoint> ranks)
    {
        var sums = new double[CountCells(isSurvival)];
        foreach (var patient in ranks)
        {
            var events = patient.IsEvent ? 1 : 0;
            for (var k = 0; k < terms; k++)
            {
                sums[k] += events * Wave(k, patient.Score);
                if (!isSurvival)
                    continue;

                sums[MaxTerms + k] += events * WaveOfTime(k, patient);
                for (var j = 0; j < terms; j++)
                    sums[IndexOfPair(j, k)] += WaveOfTime(j, patient) * Wave(k, patient.Score);
            }
        }

        return sums;
    }

    public PairTable Read(ImmutableArray<double> sums, double events)
    {
        var byScore = SpreadEvenly(sums, events, Bins);
        var byTime = isSurvival ? SpreadEvenly(sums[MaxTerms..], events, Times) : [events];
        var counts = new double[Times * 2 * Bins];
        for (var time = 0; time < Times; time++)
        {
            for (var bin = 0; bin < Bins; bin++)
            {
                var withEvent = byTime[time] * byScore[bin] / Math.Max(1, events);
                counts[PairTable.IndexOf(new PairPoint(time, IsEvent: true, bin), Bins)] = withEvent;
                counts[PairTable.IndexOf(new PairPoint(time, IsEvent: false, bin), Bins)] = CountPatients(sums, time, bin) - withEvent;
            }
        }

        return new PairTable(counts, Times, Bins);
    }

    /// <summary>Estimates the events in neighbouring ranges of some sizes.</summary>
    public double[] Spread(ImmutableArray<double> sums, double events, IReadOnlyList<double> sizes)
    {
        var estimates = new double[sizes.Count];
        var start = 0.0;
        foreach (var (range, size) in sizes.Index())
        {
            var end = start + (size / patients);
            estimates[range] = events * (end - start);
            for (var k = 0; k < terms; k++)
                estimates[range] += 2 * sums[k] * Integrate(k, start, end);
            start = end;
        }

        return FittedEvents.ToTotal(estimates, sizes, events);
    }

    private static int IndexOfPair(int timeTerm, int scoreTerm) => ((2 + timeTerm) * MaxTerms) + scoreTerm;

    private static double Wave(int term, double rank) => Math.Cos(Math.PI * (term + 1) * rank);

    private static double Integrate(int term, double start, double end)
    {
        var frequency = Math.PI * (term + 1);
        return (Math.Sin(frequency * end) - Math.Sin(frequency * start)) / frequency;
    }

    /// <summary>Patients who share a time have the middle of their ranks. The table needs them spread over all of these.</summary>
    private double WaveOfTime(int term, PairPoint patient)
    {
        var span = (patient.Tied.Censored + patient.Tied.Events) / patients;
        return span > 0 ? Integrate(term, patient.Time - (span / 2), patient.Time + (span / 2)) / span : Wave(term, patient.Time);
    }

    private double[] SpreadEvenly(ImmutableArray<double> sums, double events, int ranges) =>
        Spread(sums, events, [.. Enumerable.Repeat(patients / ranges, ranges)]);

    /// <summary>Both ranks are uniform, so their joint density has only the products of terms, each with the factor 2 times 2.</summary>
    private double CountPatients(ImmutableArray<double> sums, double time, double bin)
    {
        var count = patients / (Times * Bins);
        if (!isSurvival)
            return count;

        for (var j = 0; j < terms; j++)
        {
            var ofTime = Integrate(j, time / Times, (time + 1) / Times);
            for (var k = 0; k < terms; k++)
                count += 4 * sums[IndexOfPair(j, k)] * ofTime * Integrate(k, bin / Bins, (bin + 1) / Bins);
        }

        return count;
    }
}
