namespace Lamella.Commands;

/// <summary>Formats time spans for people.</summary>
internal static class DurationText
{
    /// <summary>Formats a time span, e.g. <c>12 min</c>.</summary>
    public static string Format(TimeSpan time) => time switch
    {
        { TotalSeconds: < 90 } => $"{Math.Ceiling(time.TotalSeconds):F0} s",
        { TotalMinutes: < 90 } => $"{time.TotalMinutes:F0} min",
        { TotalHours: < 48 } => $"{time.TotalHours:F1} h",
        _ => $"{time.TotalDays:F1} days",
    };
}
