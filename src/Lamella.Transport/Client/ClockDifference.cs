namespace Lamella.Transport;

/// <summary>Reports the difference between a site's clock and its coordinator's.</summary>
internal static class ClockDifference
{
    /// <summary>Maximum difference: beyond it, certificates and approvals may start or end at the wrong time.</summary>
    public static readonly TimeSpan Tolerance = TimeSpan.FromMinutes(5);

    /// <param name="ahead">How far this machine's clock is ahead of the coordinator's; negative: behind.</param>
    /// <param name="isLeast">Whether the difference may be larger.</param>
    public static LamellaException Describe(TimeSpan ahead, bool isLeast = false) => new(
        ErrorCodes.ClockWrong,
        $"This machine's clock is {(isLeast ? "at least " : "")}{Words(ahead.Duration())} "
            + $"{(ahead < TimeSpan.Zero ? "behind" : "ahead of")} the coordinator's.",
        "Run: timedatectl set-ntp true");

    private static string Words(TimeSpan time)
    {
        var minutes = (long)Math.Round(time.TotalMinutes);
        return minutes >= 48 * 60 ? FormatAmount(minutes / (24 * 60), "days")
            : minutes >= 60 ? minutes % 60 == 0 ? FormatAmount(minutes / 60, "h")
                : $"{FormatAmount(minutes / 60, "h")} {FormatAmount(minutes % 60, "min")}"
            : minutes >= 2 ? FormatAmount(minutes, "min")
            : FormatAmount((long)Math.Round(time.TotalSeconds), "s");
    }

    private static string FormatAmount(long number, string unit) => $"{number:N0} {unit}";
}
