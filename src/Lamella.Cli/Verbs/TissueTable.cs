using Spectre.Console;

namespace Lamella.Cli;

/// <summary>Writes what tissue readers saw in decisive and in random tiles.</summary>
internal static class TissueTable
{
    private const int Width = 130;

    public static void Write(IReadOnlyList<TileReading> readings, TextWriter output)
    {
        var key = readings[0].Key;
        if (readings.Any(r => (r.Key.Study, r.Key.Model) != (key.Study, key.Model)))
            throw new LamellaException(ErrorCodes.UsageWrong, "The folders have tiles of different models.",
                "Compare hospitals on the same study and model.");
        if (readings.CountBy(r => r.Key.Site).FirstOrDefault(site => site.Value > 1) is { Value: > 1, Key: var twice })
            throw new LamellaException(ErrorCodes.UsageWrong, $"Several folders have tiles of {twice}. Its patients would count twice.",
                "Give one folder for each hospital.");
        var hospitals = readings.Select(r => r.Count(1)!).ToList();
        foreach (var (reading, counts) in readings.Zip(hospitals))
        {
            output.WriteLine($"{reading.Key.Site}: {reading.Tiles.Count} of {reading.Key.Tiles.Length} tiles of {counts.Patients} patients,"
                + $" {reading.Readers.Length} {(reading.Readers.Length == 1 ? "reader" : "readers")}{Describe(reading.Agreement)}");
            var table = new Table().AddColumns("tissue", "raise", "lower", "random");
            foreach (var category in counts.Categories)
                table.AddRow(category.Name, Number(category.For), Number(category.Against), Number(category.Random));
            Write(table, output);
        }

        if (NeedResult.Of(key.Categories, hospitals) is { Count: > 0 } needs)
        {
            output.WriteLine("Change of the model's output without the tissue:");
            var table = new Table().AddColumns("tissue", "results", "patients", "half taken", "all taken", "recognised", "mistaken");
            foreach (var need in needs)
                table.AddRow([need.Category, need.IsHigh ? "high" : "low", Number(need.Patients), .. need.Changes.Skip(1).Select(Describe),
                    Percent(need.Found), Percent(need.Mistaken)]);
            Write(table, output);
            output.WriteLine("Above 0: without the tissue, results move towards the opposite answer. Below 0: they move away from it.");
            output.WriteLine("The effect of as many random tiles is subtracted. Without a tissue, the others weigh more: results can also");
            output.WriteLine("change without tissue that says nothing itself.");
        }

        if (readings.Count > 1)
            output.WriteLine($"All {readings.Count} hospitals:");
        var reviews = readings.Zip(hospitals, (reading, counts) => new SiteTiles(reading.Key.Site, counts));
        WriteConclusion(TissueRanking.Rank(key.Categories, [.. reviews]), output);
        if (TissueAnswer.DescribeKappas(hospitals.Select(counts => counts.Kappa)) is { } agreement)
            output.WriteLine(agreement);
    }

    private static void WriteConclusion(ImmutableArray<TissueEffect> effects, TextWriter output)
    {
        var table = new Table().AddColumns("tissue", "direction", "more of 100 decisive tiles than expected", "verdict");
        foreach (var effect in effects)
        {
            var verdict = effect.IsShown ? "shown" : "not shown";
            table.AddRow(effect.Tissue, effect.Raises ? "raises" : "lowers", TissueAnswer.Show(effect.Excess), verdict);
        }

        Write(table, output);
        output.WriteLine(TissueAnswer.Conclude(effects, "the prediction"));
    }

    private static string Percent(double share) => double.IsNaN(share) ? "-" : $"{100 * share:0} %";

    private static string Number(long number) => number.ToString();

    private static string Describe(ReaderAgreement? agreement) => agreement is not { } known ? ""
        : $", kappa {known.Kappa:0.00} ({known.Interval.Low:0.00} to {known.Interval.High:0.00})";

    private static string Describe(MeanInterval change) => $"{change.Mean:0.00} ({change.Low:0.00} to {change.High:0.00})";

    private static void Write(Table table, TextWriter output)
    {
        var console = StyledOutput.For(output);
        console.Profile.Width = Math.Max(console.Profile.Width, Width);
        console.Write(table);
    }
}
