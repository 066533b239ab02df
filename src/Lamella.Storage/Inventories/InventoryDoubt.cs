using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>A sign that an inventory has misunderstood the data, or that they would give a false result.</summary>
/// <param name="Words">The sign, for those who may see the data. It can name files and count few patients.</param>
/// <param name="IsStop">Whether the command stops until a person has settled it. Otherwise it is a warning.</param>
internal sealed record InventoryDoubt(string Words, bool IsStop)
{
    /// <summary>Gets the one of the <see cref="DataChecks"/> that found it; null if no confirmation can settle it.</summary>
    public string? Check { get; init; }

    /// <summary>Gets the sign for a report, without names and counts; null if it concerns no report.</summary>
    public string? ForReport { get; init; }

    /// <summary>Gets how to correct it with the command's options.</summary>
    public string ByOption { get; init; } = "";

    /// <summary>Gets how to correct it in a map; null if <see cref="ByOption"/> names no option.</summary>
    public string? ByMap { get; init; }

    /// <summary>Gets the column that seems to name the patients; null for none.</summary>
    public string? PatientColumn { get; init; }

    /// <summary>Gets the doubt about a column that it repeats; null for any other.</summary>
    [JsonIgnore]
    public DataDoubt? OfColumn { get; init; }

    /// <summary>Gets the values of <c>--include</c> of which each would settle it.</summary>
    [JsonIgnore]
    public ImmutableArray<string> Criteria { get; init; } = [];

    /// <summary>Gets the doubt as a warning, if a person has confirmed its check.</summary>
    public InventoryDoubt Settle(IEnumerable<string> confirmed) => confirmed.Contains(Check) ? this with { IsStop = false } : this;

    /// <summary>Describes the correction, and for a stop also how to confirm the data.</summary>
    /// <param name="hasMap">Whether the reader writes a map, and not the options of a draft.</param>
    public string DescribeRemedy(bool hasMap)
    {
        var correction = hasMap ? ByMap ?? ByOption : ByOption;
        if (OfColumn is null && (!IsStop || Check is null))
            return correction;

        var inMap = OfColumn is null ? Check : DataDoubt.Quote(OfColumn.Variable);
        var option = ShellWord.Quote(OfColumn?.Variable ?? Check!);
        var confirmation = hasMap ? $"add to the site's map: confirmed: [{inMap}]" : $"add: --confirm {option}";
        return $"{correction}\nIf the data are right as they are, {confirmation}".TrimStart();
    }
}
