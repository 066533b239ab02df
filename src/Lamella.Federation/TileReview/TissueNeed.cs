namespace Lamella.Federation;

/// <summary>
/// How far a model's results change at a site when a kind of tissue is taken away from patients, beyond as many random tiles. Means over
/// patients only.
/// </summary>
/// <param name="Name">The kind of tissue, one of the study's categories.</param>
/// <param name="IsHigh">Whether the patients have the higher results of the site, or the lower ones.</param>
/// <param name="Patients">
/// Patients with such a result and this tissue, rounded down to a multiple of the smallest cell: else it tells how few have none.
/// </param>
/// <param name="Found">Share of the tissue's read tiles that the encoder recognises, to one decimal.</param>
/// <param name="Mistaken">Share of other read tiles that it takes for this tissue, to one decimal.</param>
/// <param name="Changes">The change for each of <see cref="Shares"/>.</param>
internal sealed record TissueNeed(string Name, bool IsHigh, long Patients, double Found, double Mistaken,
    ImmutableArray<TissueChange> Changes)
{
    /// <summary>The shares of the tissue that are taken away.</summary>
    public static readonly ImmutableArray<double> Shares = [0.25, 0.5, 1];

    /// <summary>Averages the changes of patients.</summary>
    /// <param name="patients">For each patient a change for each of <see cref="Shares"/>.</param>
    /// <param name="cell">The smallest number of patients.</param>
    public static TissueNeed Of(string name, bool isHigh, double found, double mistaken, IReadOnlyList<ImmutableArray<double>> patients,
        int cell) =>
        new(name, isHigh, patients.Count - (patients.Count % Math.Max(1, cell)), Math.Round(found, 1), Math.Round(mistaken, 1),
            [.. Shares.Select((_, i) => TissueChange.Of(patients.Select(p => p[i])))]);

    /// <summary>Gets whether the numbers are possible.</summary>
    /// <param name="cell">The smallest number of patients.</param>
    internal bool IsPossible(int cell) => Patients >= Math.Max(2, cell) && Patients <= TileCounts.MaxTiles && Found is >= 0 and <= 1
        && Mistaken is >= 0 and <= 1 && Changes.Length == Shares.Length && Changes.All(c => c.Deviation >= 0);
}

/// <summary>A change of the model's raw output over patients: a logit, a log-risk or a number, to three digits.</summary>
/// <param name="Mean">Above 0: towards the other result.</param>
/// <param name="Deviation">Standard deviation.</param>
internal sealed record TissueChange(double Mean, double Deviation)
{
    internal static TissueChange Of(IEnumerable<double> patients)
    {
        var spread = Spread.Of(patients.Select(p => (double?)p));
        return new TissueChange(Round(spread.Mean!.Value), Round(spread.Deviation!.Value));

        static double Round(double value) => double.Parse(value.ToString("G3", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);
    }
}
