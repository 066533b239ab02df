using Lamella.Pathology;

namespace Lamella.Testing;

/// <summary>
/// Made-up honest hospitals: of very different sizes, with shifted values, rare codes and gaps, some with one class only or with a number
/// in another unit. The seed decides everything; its remainder by 4 is the task.
/// </summary>
internal sealed class RandomConsortium
{
    private const int Features = 12;
    private static readonly FeatureContract Contract =
        new() { EncoderSha256 = "made-up", MicronsPerPixel = 1, TileSize = 100, Preprocessing = "none", Dimension = Features };

    private readonly int task;
    private readonly double[] effects, units;
    private readonly int[] codes;
    private readonly double outcomeUnit;
    private RandomStream random;

    public RandomConsortium(ulong seed)
    {
        (task, random) = ((int)(seed % 4), new RandomStream(seed, "consortium", Purposes.Synthetic, 0));
        Sizes = [.. Enumerable.Range(0, Between(2, 30)).Select(_ => Between(15, 500))];
        effects = [.. Enumerable.Range(0, 1 + random.NextInt(6)).Select(_ => 0.6 * random.NextGaussian())];
        units = [.. effects.Select(_ => Math.Pow(10, random.NextInt(3)))];
        codes = [.. Enumerable.Range(0, random.NextInt(5)).Select(_ => 2 + random.NextInt(5))];
        (outcomeUnit, HasBags) = (Math.Pow(10, random.NextInt(4)), seed % 5 == 0);
    }

    /// <summary>The patients of each hospital.</summary>
    public int[] Sizes { get; init; }

    /// <summary>Whether patients have bags, in which a few tiles of one kind raise the outcome.</summary>
    public bool HasBags { get; init; }

    /// <summary>Whether some hospitals have one class only, or a number in another unit.</summary>
    public bool HasOddHospitals { get; init; } = true;

    /// <summary>Whether a hospital with a number in another unit has been written.</summary>
    public bool HasOtherUnit { get; private set; }

    /// <summary>Writes table and bags.</summary>
    /// <returns>The options of <c>study new</c> for them.</returns>
    public string[] Write(string folder)
    {
        var (table, bags) = (Path.Combine(folder, "patients.csv"), Directory.CreateDirectory(Path.Combine(folder, "bags")).FullName);
        string[] heads = ["patient", "hospital", .. effects.Select((_, i) => $"marker_{(char)('a' + i)}"),
            .. codes.Select((_, i) => $"type_{(char)('a' + i)}"), task == 2 ? "time,event" : "outcome"];
        File.WriteAllLines(table, Sizes.SelectMany((size, h) => Hospital($"h{h}", size, bags)).Prepend(string.Join(',', heads)));

        // A number in another unit is no candidate, so it is named.
        string[] predictors = HasOtherUnit ? ["--predictors", .. heads[2..^1]] : [];
        return ["--table", table, "--site", "hospital", .. predictors, .. HasBags ? ["--bags", bags] : Array.Empty<string>()];
    }

    private IEnumerable<string> Hospital(string name, int patients, string bags)
    {
        var shifts = Array.ConvertAll(effects, _ => random.NextGaussian());
        var (level, gaps, rarity) = (0.5 * random.NextGaussian(), 0.15 * random.NextDouble(), 0.1 + (0.5 * random.NextDouble()));
        var (isOneClass, unit) = (Happens(0.1) && HasOddHospitals && name != "h0", Happens(0.05) && HasOddHospitals ? 10 : 1);
        HasOtherUnit |= unit != 1;
        for (var i = 0; i < patients; i++)
        {
            var (id, hasLesion) = ($"{name}-{i}", Happens(0.5));
            var values = Array.ConvertAll(shifts, shift => shift + random.NextGaussian());
            var kinds = Array.ConvertAll(codes, count => Math.Min(count - 1, (int)(Math.Log(1 - random.NextDouble()) / Math.Log(rarity))));
            var risk = level + values.Zip(effects, (v, e) => v * e).Sum() + (0.3 * kinds.Count(k => k == 1))
                + (!HasBags ? 0 : hasLesion ? 2.5 : -2.5);
            if (HasBags)
                WriteBag(bags, id, hasLesion, 0.2 * level);
            var cells = values.Select((v, c) => $"{(v + 5) * units[c] * (c == 0 ? unit : 1):0.0}").Concat(kinds.Select(k => $"k{k}"));
            yield return string.Join(',', [id, name, .. cells.Select(cell => Happens(gaps) ? "" : cell), Outcome(risk, isOneClass)]);
        }
    }

    private string Outcome(double risk, bool isOneClass)
    {
        var (noisy, time) = (risk + (1.6 * random.NextGaussian()), -Math.Log(1 - random.NextDouble()) / Math.Exp(risk));
        var followed = 2 * random.NextDouble();
        return task switch
        {
            0 => !isOneClass && noisy > 0 ? "yes" : "no",
            1 => isOneClass || noisy < -0.8 ? "low" : noisy < 0.8 ? "middle" : "high",
            2 => $"{1 + (1000 * Math.Min(time, followed)):0},{(!isOneClass && time < followed ? 1 : 0)}",
            _ => $"{(noisy + 10) * outcomeUnit:0.00}",
        };
    }

    private void WriteBag(string folder, string patient, bool hasLesion, double stain)
    {
        var tiles = 20 + random.NextInt(20);
        float[] features = [.. Enumerable.Range(0, tiles * Features)
            .Select(i => (float)(stain + random.NextGaussian() + (hasLesion && i < 2 * Features ? 2.5 - (5 * (i % 2)) : 0)))];
        BagFile.Write(Path.Combine(folder, patient + ".h5"),
            new FeatureBag(patient, tiles, features, Contract,
                [.. Enumerable.Range(0, tiles).SelectMany(t => new[] { t % 6 * 100, t / 6 * 100 })]));
    }

    private bool Happens(double chance) => random.NextDouble() < chance;

    /// <summary>Draws evenly on a logarithmic scale, as sizes are spread.</summary>
    private int Between(int least, int most) => (int)(least * Math.Pow((most + 1.0) / least, random.NextDouble()));
}
