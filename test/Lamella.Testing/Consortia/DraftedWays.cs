using Lamella.Protocols;

namespace Lamella.Testing;

/// <summary>What <c>study new</c> drafts today for the hospitals of <see cref="TrainingWays"/>.</summary>
internal static class DraftedWays
{
    private const int PatientsOfHospital = 300;

    /// <summary>Gets the draft for three hospitals with slides: masks, folds, three models and a tally.</summary>
    public static string WithSlides => field ??= Draft(["north", "south", "west"], features: 8);

    /// <summary>Gets the draft for the tables of two hospitals, which can read each other's sums.</summary>
    public static string OfTwo => field ??= Draft(["north", "south"], features: 0);

    private static string Draft(string[] sites, int features)
    {
        var options = new DraftOptions { Study = "small", Outcome = "relapse", BagDimension = features };
        return PastedDraft.Write([.. sites.Select(MakeTable)], options).Protocol;
    }

    private static DraftTable MakeTable(string site)
    {
        var random = new RandomStream(1, site, "drafted", 0);
        return new DraftTable($"{site}.csv",
        [
            Column("id", row => $"{site}{row:000}"),
            Column("age", _ => $"{60 + (10 * random.NextGaussian()):0}"),
            Column("grade", _ => random.NextInt(2) == 0 ? "low" : "high"),
            Column("relapse", _ => random.NextInt(2) == 0 ? "no" : "yes"),
        ], site);
    }

    private static DraftColumn Column(string name, Func<int, string> getCell) =>
        new(name, [.. Enumerable.Range(0, PatientsOfHospital).Select(getCell)]);
}
