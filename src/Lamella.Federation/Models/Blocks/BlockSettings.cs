namespace Lamella.Federation;

/// <summary>Checks and describes the settings that several blocks have. A check returns the error, or null.</summary>
internal static class BlockSettings
{
    public static string? CheckRange(string key, int value, int min, int max) =>
        value >= min && value <= max ? null : $"{key} is {value}; allowed: {min} to {max}.";

    public static string? CheckDropout(double rate) => rate is >= 0 and < 1 ? null : $"dropout is {rate}; allowed: 0 to below 1.";

    public static string? CheckHeads(int heads, Extent input)
    {
        if (heads is >= 1 and <= 64 && input.Width % heads == 0)
            return null;
        return $"heads is {heads}; it must divide the width of {input.Width} and be 1 to 64.";
    }

    public static string DescribeDropout(double rate) => rate > 0 ? $", dropout {rate:0.###}" : "";
}
