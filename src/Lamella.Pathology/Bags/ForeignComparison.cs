using System.Text.RegularExpressions;

namespace Lamella.Pathology;

/// <summary>
/// Compares bags of other programs by all that their files state. Only their owner knows whether a difference matters, so it is a warning.
/// </summary>
internal static partial class ForeignComparison
{
    /// <summary>The name under which a bag states its <see cref="TileStride"/>.</summary>
    public const string Stride = "distance between tiles";

    /// <summary>A statement with more values describes single slides, and may identify them.</summary>
    private const int MaxKinds = 6;

    public static List<string> ListWarnings(IEnumerable<BagHeader> bags)
    {
        var foreign = bags.Where(bag => bag.Layout != BagLayout.Lamella).ToList();
        var stated = foreign.ConvertAll(TryRead);
        var warnings = new List<string>();
        var byName = stated.SelectMany(own => own ?? []).ToLookup(statement => statement.Key, statement => statement.Value);
        foreach (var values in byName.Where(values => !AboutOneSlide().IsMatch(values.Key)))
        {
            if (DescribeDifference(values.Key, values) is { } difference)
                warnings.Add(difference);
        }

        foreach (var (objection, count) in foreign.Select(bag => bag.Objection).OfType<string>().CountBy(words => words).Take(MaxKinds))
            warnings.Add($"The files of {Readable.Counted(count, "bag")} state {objection}. Check that both mean the same.");

        var unread = stated.Count(own => own is null);
        if (unread > 0)
            warnings.Add($"Not compared with the others: {Readable.Counted(unread, "bag")} whose attributes or .meta.json are unreadable.");
        return warnings;
    }

    private static List<KeyValuePair<string, string>>? TryRead(BagHeader bag)
    {
        if (BagStatements.ReadSidecar(bag.Path) is not { } sidecar)
            return null;
        try
        {
            List<KeyValuePair<string, string>> statements = [.. BagFile.ReadStatements(bag.Path), .. sidecar];

            // Each program has its own word for the encoder.
            if (bag.Encoder.Length > 0)
            {
                statements.RemoveAll(statement => statement.Value == bag.Encoder);
                statements.Add(KeyValuePair.Create("name of the encoder", bag.Encoder));
            }

            return [.. statements.DistinctBy(statement => statement.Key)];
        }
        catch (LamellaException)
        {
            return null;
        }
    }

    private static string? DescribeDifference(string name, IEnumerable<string> values)
    {
        var kinds = new OrderedDictionary<string, int>();
        foreach (var (value, count) in values.CountBy(value => value).OrderByDescending(same => same.Value))
        {
            var kind = kinds.Keys.FirstOrDefault(other => IsSame(name, value, other), value);
            kinds[kind] = kinds.GetValueOrDefault(kind) + count;
            if (kinds.Count > MaxKinds)
                return null;
        }

        if (kinds.Count == 1 || kinds.Values.Max() == 1)
            return null;
        var listed = string.Join(", ", kinds.Select(kind => $"{PrintableText.Of(kind.Key)} in {Readable.Counted(kind.Value, "bag")}"));
        var advice = name == Stride
            ? "Unless the slides' resolutions differ by the same factor, the tiles have different magnifications."
            : "A model can learn this difference instead of the outcome.";
        return $"The bags differ in '{PrintableText.Of(name)}': {listed}. {advice} If in doubt, extract all slides in the same way.";
    }

    private static bool IsSame(string name, string one, string other)
    {
        if (BagStatements.ToNumber(one) is not { } first || BagStatements.ToNumber(other) is not { } second)
            return ForeignContract.IsSameEncoder(one, other);
        var tolerance = name == Stride || Resolution().IsMatch(name) ? ForeignContract.MppTolerance : 0;
        return Math.Abs(first - second) <= tolerance * Math.Abs(second);
    }

    /// <summary>Matches the names of what differs between slides that were made alike: identity, place, time, size and pyramid.</summary>
    [GeneratedRegex(@"\A(name|slide|sample|wsi|downsample.*|level_dim.*)\z|path|dir\z|file|folder|patient|barcode|level0|lv0|annotation"
        + @"|(slide|sample|wsi|case|image)_?(id|name)|(\A|[_.])(n|num|total|count|read|base|date|time\w*|created|width|height)(\z|[_.])",
        RegexOptions.IgnoreCase)]
    private static partial Regex AboutOneSlide();

    [GeneratedRegex(@"mpp|spacing|_um\z")]
    private static partial Regex Resolution();
}
