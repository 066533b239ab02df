namespace Lamella.Demo;

/// <summary>
/// A generated patient. A hidden burden z ~ N(case mix, 1) sets the share of lesion, .15 + .3 / (1 + exp(-1.4 z)), and the outcome:
/// response is yes if z is below 0, and flipped at the rate of the label noise. Age, Ki-67 and nodal status depend weakly on z.
/// </summary>
internal sealed record SyntheticPatient(string Id, double Age, double? Ki67, bool NodePositive, bool Response, double LesionShare,
    string Slide)
{
    /// <summary>Gets whether a lesion has a focus of lymphocytes: with a focal pattern, if z is below 0.</summary>
    public bool HasFocus { get; init; }

    public static SyntheticPatient Draw(SyntheticOptions options, HospitalProfile hospital, int number)
    {
        var stream = new RandomStream(options.Seed, hospital.Id, Purposes.Synthetic, (ulong)number);
        var burden = hospital.CaseMix + stream.NextGaussian();
        var share = 0.15 + (0.3 * Logistic(1.4 * burden));
        var age = Math.Clamp(54 + (2.0 * burden) + (11 * stream.NextGaussian()), 25, 90);
        var ki67 = Math.Clamp(30 + (5.0 * burden) + (14 * stream.NextGaussian()), 1, 95);
        var known = stream.NextDouble() >= 0.05;
        var node = stream.NextDouble() < Logistic((0.4 * burden) - 0.3);
        var response = burden < 0 != stream.NextDouble() < SyntheticOptions.LabelNoise;
        var id = string.Format(CultureInfo.InvariantCulture, hospital.Table.IdFormat, number + 1);
        var slide = string.Format(CultureInfo.InvariantCulture, hospital.Table.SlideFormat, id);
        if (options.HasFocalPattern)
            share = 0.15 + (0.3 * Logistic(1.4 * stream.NextGaussian()));
        return new SyntheticPatient(id, Math.Round(age, 1), known ? Math.Round(ki67, 1) : null, node, response, share, slide)
        {
            HasFocus = options.HasFocalPattern && burden < 0,
        };
    }

    private static double Logistic(double x) => 1 / (1 + Math.Exp(-x));
}
