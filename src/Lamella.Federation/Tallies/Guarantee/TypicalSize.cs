namespace Lamella.Federation;

/// <summary>
/// Measures the geometric mean of some positive values in one bounded sum. A dictionary comes from general knowledge, so its sizes can be
/// several times too large or too small for these patients.
/// </summary>
/// <param name="select">Gets a patient's value from her record and the earlier totals, in units in which 1 is expected.</param>
internal sealed class TypicalSize(string name, string words, Func<ReportPatient, TallyTotals, double> select)
{
    /// <summary>A value counts between e^-3 and e^3.</summary>
    private const double MaxLogarithm = 3;

    /// <summary>With so many patients, the sum's usual noise equals a dictionary's usual error, so both weigh the same.</summary>
    private const double EqualPatients = 50;

    public ReportSum Declare(int round, double share) => new(name, round, Cells: 1, share, words)
    {
        Open = totals => patient => [Math.Clamp(Math.Log(select(patient, totals)) / MaxLogarithm, -1, 1)],
    };

    public double Read(TallyTotals totals)
    {
        var patients = PrivateTally.ReadOutcomes(totals).Sum();
        var mean = Math.Clamp(totals[name][0] / patients, -1, 1);
        var trust = 1 / (1 + Math.Pow(EqualPatients / patients, 2));
        return Math.Exp(trust * MaxLogarithm * mean);
    }
}
