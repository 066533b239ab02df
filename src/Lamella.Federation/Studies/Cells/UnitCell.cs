using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>Reads numbers that are written with their unit, such as <c>21 mm</c>.</summary>
internal static partial class UnitCell
{
    public const double DaysPerYear = 365.25, DaysPerMonth = DaysPerYear / 12;

    /// <summary>The units that can be converted: what they measure, their size, and their spellings.</summary>
    private static readonly (string? Kind, double Size, string Names)[] Known =
    [
        ("length", 0.001, "um \u00b5m \u03bcm"), ("length", 1, "mm"), ("length", 10, "cm"), ("length", 1000, "m"),
        ("length", 25.4, "in inch inches"), ("mass", 0.001, "mg"), ("mass", 1, "g"), ("mass", 1000, "kg"), ("mass", 453.59237, "lb lbs"),
        ("volume", 1, "ml cc cm3 cm\u00b3"), ("volume", 1000, "l"), ("volume", 100, "dl"), ("volume", 0.001, "ul \u00b5l \u03bcl"),
        ("mass", 1e-6, "ug \u00b5g \u03bcg mcg"), ("mass", 1e-9, "ng"), ("mass", 1e-12, "pg"), ("amount", 1, "mmol"),
        ("amount", 0.001, "umol \u00b5mol \u03bcmol"), ("amount", 1e-6, "nmol"), ("activity", 1, "u iu"), ("activity", 1000, "ku"),
        ("time", 1, "days day d tage"), ("time", 7, "weeks week wk wks wochen"),
        ("time", DaysPerMonth, "months month mo mos mon monate"), ("time", DaysPerYear, "years year y yr yrs yo jahre j ans"),
    ];

    /// <summary>Gets a cell's number as it is written, and its unit; null if it is no number with a unit.</summary>
    /// <remarks>What follows the number in a code such as ICD-O's <c>8140/3</c> has no letter, and is no unit.</remarks>
    public static (string Number, string Unit)? Split(string cell) => Cut(cell) is { Unit: not ("/2" or "/3") } parts ? parts : null;

    /// <summary>Gets a cell as a bare number in a unit; null if it states no unit that can be converted to that one.</summary>
    public static string? Convert(string cell, string unit)
    {
        if (unit.Length == 0 || Cut(cell) is not var (number, own) || GetFactor(own, unit) is not { } factor)
            return null;
        if (Math.Abs(factor - 1) < 1e-9)
            return number;
        var text = (factor * NumberCell.Parse(number, '.')).ToString("G12");

        // With a fourth decimal, the point cannot be taken for a mark between thousands.
        return NumberCell.IsAmbiguous(number) ? null : text + (NumberCell.IsAmbiguous(text) ? "0" : "");
    }

    /// <summary>Gets what a unit measures, such as <c>time</c>; null if it is unknown.</summary>
    public static string? KindOf(string unit) => Find(unit).Kind;

    /// <summary>Gets the usual name of the unit in which a quantity's numbers are so many times as large; null if none is known.</summary>
    public static string? FindOther(string unit, double factor) => Array
        .Find(Known, other => other.Kind == KindOf(unit) && Math.Abs((Find(unit).Size / other.Size / factor) - 1) < 0.01)
        .Names?.Split(' ')[0];

    /// <summary>Cuts a cell behind its number. A stored protocol may have any such end as its unit.</summary>
    private static (string Number, string Unit)? Cut(string cell) =>
        Written().Match(cell) is { Success: true } parts && !double.IsNaN(NumberCell.Parse(parts.Groups[1].Value, '.'))
            && double.IsNaN(NumberCell.Parse(cell, '.')) && !DateCell.IsWritten(cell)
            ? (parts.Groups[1].Value, parts.Groups[2].Value) : null;

    private static double? GetFactor(string from, string to) =>
        CodeNormaliser.KeyOf(from) == CodeNormaliser.KeyOf(to) ? 1
        : (Find(from), Find(to)) is ({ Kind: not null } one, var other) && one.Kind == other.Kind ? one.Size / other.Size : null;

    private static (string? Kind, double Size, string Names) Find(string unit) =>
        unit.Split('/') is [var above, var below] && (Find(above), Find(below)) is ({ Kind: not null } part, { Kind: not null } whole)
            ? ($"{part.Kind}/{whole.Kind}", part.Size / whole.Size, unit)
            : Array.Find(Known, known => known.Names.Split(' ').Contains(CodeNormaliser.KeyOf(unit).TrimEnd('.')));

    [GeneratedRegex(@"^([<>\u2264\u2265]?=?\s?[+-]?[0-9][0-9.,']*(?:[eE][+-]?[0-9]+)?)\s*"
        + @"([\p{L}\u00b0/][\p{L}\u00b0/^.\u00b2\u00b3]{0,11}[23]?)\z")]
    private static partial Regex Written();
}
