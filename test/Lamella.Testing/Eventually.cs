using System.Diagnostics;
using Xunit;

namespace Lamella.Testing;

/// <summary>Waits, with a bound, for what a real socket or process brings.</summary>
internal static class Eventually
{
    /// <summary>
    /// Only what hangs takes so long, also on a machine that is busy with other things. What a test says of time it says on a clock that it
    /// moves.
    /// </summary>
    public static readonly TimeSpan Longest = TimeSpan.FromMinutes(5);

    /// <summary>The pause between two looks.</summary>
    internal static readonly TimeSpan Look = TimeSpan.FromMilliseconds(20);

    /// <summary>Until something holds; returns how long that took.</summary>
    public static Task<TimeSpan> HoldsAsync(Func<bool> holds, TimeSpan? longest = null, Func<string>? otherwise = null) =>
        HoldsAsync(() => Task.FromResult(holds()), longest, otherwise);

    /// <summary>Until something holds; returns how long that took.</summary>
    public static async Task<TimeSpan> HoldsAsync(Func<Task<bool>> holds, TimeSpan? longest = null, Func<string>? otherwise = null)
    {
        var start = Stopwatch.GetTimestamp();
        while (!await holds())
        {
            if (Stopwatch.GetElapsedTime(start) > (longest ?? Longest))
                Assert.Fail($"It does not come to hold within {longest ?? Longest}. {otherwise?.Invoke()}");
            await Task.Delay(Look);
        }

        return Stopwatch.GetElapsedTime(start);
    }
}
