namespace Lamella.Evidence.Tests;

/// <summary>Readings of 30 patients, twelve tiles each, in which no tissue matters.</summary>
public class TissueChanceTests
{
    private const int Readings = 600, Patients = 30;

    private static readonly ImmutableArray<TileKind> Kinds =
        [.. Enumerable.Repeat(TileKind.For, 3), .. Enumerable.Repeat(TileKind.Against, 3), .. Enumerable.Repeat(TileKind.Random, 6)];

    [Theory]
    [InlineData(3)]
    [InlineData(7)]
    [InlineData(9)]
    [Trait("Tier", "long")]
    public void Chance_shows_a_tissue_as_often_as_stated(int tissues)
    {
        var draw = new RandomStream(1, "", "test", (uint)tissues);
        var found = Enumerable.Range(0, Readings).Count(_ => Tables(tissues, (_, _) => draw.NextInt(tissues))
            .Any(t => OddsRatio.Of(t) is { Interval: var i } && (i.Low > 1 || i.High < 1)));
        TestContext.Current.TestOutputHelper!.WriteLine($"{tissues} categories: an interval excludes 1 in {(double)found / Readings:P1} "
            + $"of {Readings} readings; the report predicts {TissueChance.GetFindingRate(tissues):P1}");
        Assert.Equal(TissueChance.GetFindingRate(tissues), (double)found / Readings, 0.06);
    }

    [Fact]
    public void Where_tiles_of_a_patient_are_alike_the_p_value_errs_no_more_often_than_it_says()
    {
        // The decisive tiles of a patient lie side by side: most show one tissue.
        var draw = new RandomStream(2, "", "test", 0);
        var tables = Enumerable.Range(0, Readings).SelectMany(_ =>
        {
            var own = new Dictionary<(int, TileKind), int>();
            return Tables(3, (patient, kind) =>
            {
                if (!own.TryGetValue((patient, kind), out var tissue))
                    own[(patient, kind)] = tissue = draw.NextInt(3);
                return kind != TileKind.Random && draw.NextDouble() < 0.7 ? tissue : draw.NextInt(3);
            });
        }).ToList();
        var plain = tables.Count(t => t.FisherP < 0.05) / (double)tables.Count;
        var adjusted = tables.Count(t => TissueChance.GetProbability(t) < 0.05) / (double)tables.Count;
        TestContext.Current.TestOutputHelper!.WriteLine($"p-values below .05: {adjusted:P1}; with Fisher's test alone: {plain:P1}");
        Assert.InRange(plain, 0.08, 1);
        Assert.InRange(adjusted, 0, 0.05);
    }

    private static IEnumerable<TwoByTwo> Tables(int tissues, Func<int, TileKind, int> see)
    {
        ImmutableArray<string> names = [.. Enumerable.Range(0, tissues).Select(t => $"{t}")];
        var tiles = Enumerable.Range(0, Patients).SelectMany(p => Kinds.Select(k => new ReadTile(p, k, see(p, k)))).ToList();
        var counts = TileCounts.Of(tiles, names, readers: 1, kappa: null, minimumCell: 1)!;
        return names.SelectMany(n => new[] { counts.TableOf(n, isHigh: true), counts.TableOf(n, isHigh: false) }).OfType<TwoByTwo>();
    }
}
